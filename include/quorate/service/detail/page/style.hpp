// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PAGE_STYLE_HPP
#define QUORATE_SERVICE_DETAIL_PAGE_STYLE_HPP

#include <string_view>

namespace quorate::inline v1::service {

/// The status page's only style sheet. After a change, update `page_style_hash`.
inline constexpr char const* page_style = R"css(
:root { color-scheme: light dark; --page: #f5f6f8; --card: #fff; --text: #1b222c; --muted: #586271;
  --line: #dce0e6; --edge: #a9b2be; --link: #1558b8; --good: #17703c; --good-fill: #e8f5ec;
  --warning: #855400; --warning-fill: #fdf4dc; --bad: #b3261e; --bad-fill: #fdecea;
  --neutral: #47566b; --neutral-fill: #ebeff5 }
@media (prefers-color-scheme: dark) {
  :root { --page: #12151a; --card: #1b1f26; --text: #e6e9ee; --muted: #a0a9b6; --line: #303743;
    --edge: #596373; --link: #8ab8ff; --good: #72d297; --good-fill: #172e21; --warning: #efc263;
    --warning-fill: #322914; --bad: #ff9a90; --bad-fill: #3a1d1c; --neutral: #b2bfd2;
    --neutral-fill: #242b36 }
}
.good { --tone: var(--good); --fill: var(--good-fill); --mark: "\2713" }
.warning { --tone: var(--warning); --fill: var(--warning-fill); --mark: "!" }
.bad { --tone: var(--bad); --fill: var(--bad-fill); --mark: "\2715" }
.neutral { --tone: var(--neutral); --fill: var(--neutral-fill); --mark: "i" }
* { box-sizing: border-box }
body { margin: 0 auto; max-width: 960px; padding: 28px 24px; background: var(--page);
  color: var(--text); font: 15px/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
h1, h2, h3, p, dl, dd, figure { margin: 0 }
a { color: var(--link); text-underline-offset: 3px }
code { font: 13px ui-monospace, Menlo, Consolas, monospace; unicode-bidi: isolate }
small, .muted, dt, figcaption, footer, thead { color: var(--muted) }
small, dt, figcaption, footer, thead { font-size: 13px }
small { display: block; max-width: 22em }
header { display: flex; flex-wrap: wrap; align-items: baseline; justify-content: space-between;
  gap: 4px 16px; margin-bottom: 16px }
h1 { font-size: 20px }
h1 span { margin-left: 6px; font-weight: 400 }
section { margin-top: 16px; padding: 16px 20px; border: 1px solid var(--line); border-radius: 10px;
  background: var(--card) }
h2 { margin-bottom: 8px; font-size: 16px }
h3 { margin-top: 16px; font-size: 14px }
footer { margin-top: 16px }
.state { color: var(--tone); font-weight: 600 }
.state::before, #verdict::before { content: var(--mark); content: var(--mark) / "";
  display: inline-block; border-radius: 50%; background: var(--tone); color: var(--card);
  font-weight: 700; text-align: center }
.state::before { width: 16px; margin-right: 7px; font-size: 11px; line-height: 16px;
  vertical-align: 1px }
#verdict { position: relative; padding: 22px 24px 20px 72px; border-color: var(--tone);
  background: var(--fill) }
#verdict::before { position: absolute; top: 23px; left: 24px; width: 32px; font-size: 19px;
  line-height: 32px }
#verdict h2 { margin-bottom: 6px; font-size: 26px; line-height: 34px }
#verdict p + p { margin-top: 4px }
#verdict a { font-weight: 600 }
.tag { padding: 1px 7px; border-radius: 9px; background: var(--neutral-fill);
  color: var(--neutral); font-size: 12px; font-weight: 400; white-space: nowrap }
table { width: 100%; margin-bottom: -8px; border-collapse: collapse }
th, td { padding: 8px 20px 8px 0; text-align: left; vertical-align: baseline;
  overflow-wrap: break-word }
thead th { padding-top: 0; font-weight: 400 }
tbody tr { border-top: 1px solid var(--line) }
.number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap }
.address, thead th:last-child { min-width: 12em; max-width: 18em; padding: 0 0 8px 16px;
  overflow-wrap: anywhere }
h2 + p + table { margin-top: 8px }
.brief { white-space: nowrap }
#placement tr > :first-child { padding-left: 10px }
#placement small { font-weight: 400 }
#placement .total { background: var(--page) }
.why { width: 100%; padding: 8px 0 8px 16px }
.figures { display: flex; flex-wrap: wrap; gap: 12px 28px; margin-top: 10px }
figure { max-width: 100% }
figcaption { margin-bottom: 6px }
svg { display: block; max-width: 100%; height: auto }
svg.narrow { display: none }
svg text { fill: var(--text) }
.gate rect { fill: var(--card); stroke: var(--edge) }
.gate text { font-size: 12px }
.gate tspan { fill: var(--tone); font-weight: 700 }
.gate.bad rect { stroke: var(--tone); stroke-dasharray: 5 3 }
.seat rect { fill: var(--fill); stroke: var(--tone) }
.seat text { font-size: 14px; font-weight: 600; text-anchor: middle }
.seat tspan { font-size: 12px; font-weight: 400 }
.seat.bad rect, .seat.warning rect { stroke-dasharray: 4 3 }
.seat.vacant rect { fill: none; stroke: var(--muted); stroke-dasharray: 1 3 }
dl { display: grid; grid-template-columns: repeat(4, 1fr); gap: 10px 20px }
dl .half { grid-column: span 2 }
dl .whole { grid-column: 1 / -1 }
@media (max-width: 700px) {
  body { padding: 16px 12px }
  section { margin-top: 12px; padding: 14px 16px }
  #verdict { padding: 16px 16px 16px 52px }
  #verdict::before { top: 17px; left: 16px; width: 24px; font-size: 15px; line-height: 24px }
  #verdict h2 { font-size: 20px; line-height: 26px; text-wrap: balance }
  table, tbody { display: block }
  td:empty { display: none }
  thead { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%);
    display: block }
  tbody tr { display: flex; flex-wrap: wrap; align-items: baseline; gap: 2px 14px; padding: 10px 0 }
  tbody th, td, td.address, td.why { min-width: 0; max-width: 100%; padding: 0;
    overflow-wrap: anywhere }
  tbody th { width: calc(50% - 14px) }
  td { font-size: 13px }
  td.health { width: 50%; font-size: 15px; text-align: right }
  td.health:has(small), th:has(+ td small) { width: 100%; text-align: left }
  td.address, td.program { width: 100%; color: var(--muted) }
  td[data-label]::before { content: attr(data-label) " "; color: var(--muted) }
  #placement tr > :first-child { padding-left: 0 }
  #placement tr { margin: 0 -16px; padding: 10px 16px }
  #placement .total th { width: 100% }
  #placement td.address { width: auto }
  svg.wide { display: none }
  svg.narrow { display: block }
  dl { grid-template-columns: repeat(2, 1fr) }
}
)css";

/// The SHA-256 of `page_style` in Base64. A browser ignores a style with another hash. The unit
/// test of this header prints the right value.
inline constexpr std::string_view page_style_hash = "e/0pu+aKe+jZtuaYK1IoedoVyeEHPl6UGnwz4lGJtYU=";

}  // namespace quorate::inline v1::service

#endif
