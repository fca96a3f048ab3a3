// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a search of the book shows first: what the glossary says of the words, pages that are named
// so, parts that are, then whatever has one of them in a heading, or all in its text, and last what
// one looks up there. Sphinx would begin with the headers' many names, and takes a part's name for
// that of the page.
const asked = (new URLSearchParams(window.location.search).get("q") || "").trim().toLowerCase();
var Scorer = {
    score: ([page, title, part, , score]) => {
        const isLookedUp = /^(reference|contributing)\//.test(page);
        if (part) return score + (page === "concepts" ? 300 : isLookedUp ? 50 : 100);
        if (title.toLowerCase().includes(asked)) return score + (isLookedUp ? 100 : 200);
        return isLookedUp ? 1 : score;
    },
    title: 15,
    partialTitle: 7,
    term: 5,
    partialTerm: 2,
};
