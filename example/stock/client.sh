#!/bin/sh
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# client.sh [HOST:PORT]   uses the service `stock` with curl 7.82 or newer (doc/http.md)
set -eu
url=http://${1:-127.0.0.1:7379}/v1

post() { # post ROUTE JSON [CURL_OPTION]...
    route=$1 json=$2
    shift 2
    curl --silent --show-error --fail-with-body --json "$json" "$@" "$url/$route"
}
field() { sed -n "s/.*\"$1\":\"\([^\"]*\)\".*/\1/p"; } # as `jq -r`, for a string

# In a session, a write is applied at most once, however often it is sent. So curl may repeat it.
opened=$(post sessions '{}' --retry 5) || { echo "$opened" >&2 && exit 1; }
session="Quorate-Session: $(echo "$opened" | field session)"
write() { # write NUMBER COMMAND JSON
    post "commands/$2" "$3" -H "$session" -H "Quorate-Number: $1" --retry 5 --retry-all-errors
}

write 1 add '{"article": "nail", "count": 5}'
write 1 add '{"article": "nail", "count": 5}' # the same number: it only gets the first result
answer=$(post queries/left '{"article": "nail"}')
echo "$answer"

write 2 take '{"article": "nail", "count": 2}'
# A watch waits until the answer differs from the one with this tag, but at most 20 seconds.
# Here it already differs.
post "queries/left?unlike=$(echo "$answer" | field tag)" '{"article": "nail"}' -H 'Prefer: wait=20'

post sessions/close '{}' -H "$session" >/dev/null
