"""Figures of runs, for bench/story. OUTPUT is what `apply -o json` prints, or events.jsonl.

events.py run NUMBER SECONDS KILOBYTES OUTPUT FIGURES: prints one run of bench/story, and adds a line to FIGURES.
events.py all FIGURES: medians and 95th percentiles.
"""
import json
import sys

from meter import moment


def documents(path):
    text, at = open(path).read().rstrip(), 0
    while at < len(text):
        document, at = json.JSONDecoder().raw_decode(text, at)
        yield document
        while at < len(text) and text[at].isspace():
            at += 1


def join(events, host):
    """Seconds of `kubeadm join` alone."""
    step = "join/" + host
    begin = next(
        moment(e)
        for e in events
        if e["event"] == "step-progress" and e.get("step") == step and e.get("text") == "kubeadm join"
    )
    return min(moment(e) for e in events if e.get("step") == step and moment(e) > begin) - begin


def stall(kind):
    return kind["longestStallMillis"] / 1000


def run(number, seconds, kilobytes, output, figures):
    *events, proof = documents(output)
    took = {step["id"]: step["tookMillis"] / 1000 for step in proof["steps"]}
    joins = {host: join(events, host) for host in ("k8s-node2", "k8s-node3", "k8s-node6")}
    members = {h: took["learner/" + h] + took["promote/" + h] for h in ("k8s-node2", "k8s-node3")}
    felt = proof["felt"]
    print(
        f"run {number}: one apply, from the starting cluster to three control planes, three etcd members, three workers:"
        f" {float(seconds):.1f} s (controller at most {int(kilobytes) // 1024} MB)"
    )
    print(
        f"  of it kubeadm join: control planes {joins['k8s-node2']:.1f} s and {joins['k8s-node3']:.1f} s, one after the"
        f" other; worker {joins['k8s-node6']:.1f} s, beside them"
    )
    print("  etcd members, from being added to voting: " + ", ".join(f"{h} {s:.1f} s" for h, s in members.items()))
    for client in felt["clients"]:
        reads, writes = client["reads"], client["writes"]
        print(
            f"  {client['name']}: {reads['failures']} of {reads['requests']} reads and"
            f" {writes['failures']} of {writes['requests']} writes failed; longest stall"
            f" {reads['longestStallMillis']} ms and {writes['longestStallMillis']} ms"
        )
    restarts = [max(stall(e["reads"]), stall(e["writes"])) for e in felt["endpoints"] if e["restarted"]]
    print("  restarted API servers away: " + (", ".join(f"{s:.1f} s" for s in restarts) or "none was restarted"))
    print(f"  etcd leader changes: {felt['leaderChanges']}")
    asked = [kind for client in felt["clients"] for kind in (client["reads"], client["writes"])]
    with open(figures, "a") as file:
        json.dump(
            {
                "one apply, s": [float(seconds)],
                "kubeadm join of a control plane, s": [joins["k8s-node2"], joins["k8s-node3"]],
                "kubeadm join of the worker, s": [joins["k8s-node6"]],
                "an etcd member, from added to voting, s": list(members.values()),
                "a restarted API server away, s": restarts,
                "failed requests of clients with failover": [sum(kind["failures"] for kind in asked)],
                "longest stall of a client with failover, s": [max(stall(kind) for kind in asked)],
            },
            file,
        )
        file.write("\n")


def every(figures):
    runs = [json.loads(line) for line in open(figures)]
    print(f"{len(runs)} runs: median, 95th percentile, most")
    for name in runs[0]:
        values = sorted(value for run in runs for value in run[name])
        if values:
            # The smallest value that so many of a hundred don't exceed.
            median, high = (values[-(-len(values) * part // 100) - 1] for part in (50, 95))
            print(f"  {name:44} {median:6.1f} {high:6.1f} {values[-1]:6.1f}")


match sys.argv[1:]:
    case "run", *words:
        run(*words)
    case "all", file:
        every(file)
