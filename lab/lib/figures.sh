# shellcheck shell=bash
# What clients felt, from what a run says of itself.

# Prints seconds of the run, failed of all requests of clients that try the next server, and the longest absence of a
# restarted API server, from what apply -o json says.
figures() {
  python3 - "$1" <<'END'
import json, sys
text, documents, decoder, at = open(sys.argv[1]).read().rstrip(), [], json.JSONDecoder(), 0
while at < len(text):
    document, at = decoder.raw_decode(text, at)
    documents.append(document)
    while at < len(text) and text[at].isspace():
        at += 1
felt = documents[-1]["felt"]
asked = [kind for client in felt["clients"] for kind in (client["reads"], client["writes"])]
away = max([e["writes"]["longestStallMillis"] for e in felt["endpoints"] if e["restarted"]] or [0])
print(f"{sum(k['failures'] for k in asked)} of {sum(k['requests'] for k in asked)} | {away / 1000:.1f} s")
END
}
