"""Compares one state that `samsa watch --state` printed with the truth. Each function yields the faults that it finds.

Whatever is broken, Samsa may say that it does not know, but never that things are better than they are. Where it has
what it needs to know, it must also say so: alerts fire for real damage, and a healthy cluster is green and exact."""
import datetime

from world import BROKERS, GROUPS, TOPICS

LAG_LIMIT = 20
TIME_LIMIT_SECONDS = 600
CLUSTER_ALERTS = ["unreachable", "brokers-down", "quorum", "offline", "under-min-isr", "under-replicated"]


def is_upper_bound(figure):
    return figure["certainty"] in ("exact", "at-most")


def statuses(state, alert, group=None, pattern=None):
    listed = [each["status"] for each in state["alerts"]
              if (each["alert"], each.get("group"), each.get("pattern")) == (alert, group, pattern)]
    if listed or not (group and pattern):
        return listed
    # A pattern lists only the groups that are not OK, and says so itself if it cannot see them all.
    of_pattern = statuses(state, alert, None, pattern)
    is_seen = state["connected"] and any(each["group"] == group for each in state["groups"])
    return ["ok"] if is_seen and of_pattern else []


def expect(state, allowed, why, *key):
    for status in statuses(state, *key) or ["missing"]:
        if status not in allowed:
            yield f"{why}, but the alert {key} is {status}"


NOT_OK = ("firing", "unknown", "missing")


def cluster_faults(state, world, refused):
    down = set(world.down)
    has_quorum, reachable = len(down) <= 1, len(down) < len(BROKERS)
    sees_quorum = ("cluster", "kafka-cluster") not in world.withdrawn
    hidden = {name for kind, name in world.withdrawn if kind == "topic"}
    partitions = state["partitions"]

    for broker in state["brokers"]:
        if broker["id"] in down and broker["state"] == "up":
            yield f"broker {broker['id']} is down but shown as up"
        if broker["id"] not in down and has_quorum and broker["state"] != "up":
            yield f"broker {broker['id']} runs but is shown as {broker['state']}"
    if is_upper_bound(state["brokersDown"]) and state["brokersDown"]["value"] < len(down):
        yield f"{len(down)} brokers are down, but the count is {state['brokersDown']}"
    if not has_quorum and state["quorum"]["state"] == "has-leader" or state["quorum"]["leader"] in down:
        yield f"brokers {down} are down, but the quorum is {state['quorum']}"

    # A login that is told that topics may be hidden is promised only the visible ones.
    promised = {key for key in refused if key[0] not in hidden or not partitions["mayHideTopics"]}
    unwritable = [partitions["offline"], partitions["underMinIsr"]]
    counted = sum(figure["value"] or 0 for figure in unwritable)
    if all(map(is_upper_bound, unwritable)) and counted < len(promised):
        yield f"{sorted(promised)} refuse writes, but the counts are {unwritable}"
    if promised and statuses(state, "offline") == statuses(state, "under-min-isr") == ["ok"]:
        yield f"{sorted(promised)} refuse writes, but both alerts on partitions are ok"
    if down and state["health"] == "good":
        yield f"brokers {down} are down, but the health is good"

    if not reachable:
        yield from expect(state, ["firing"], "no broker runs", "unreachable")
        for alert in CLUSTER_ALERTS[1:]:
            yield from expect(state, NOT_OK, "no broker runs", alert)
    elif not has_quorum:
        # A broker that has lost its quorum may stop answering, and then the whole cluster is unreachable.
        if state["connected"]:
            yield from expect(state, ["firing"], f"brokers {down} are down", "brokers-down")
            yield from expect(state, ["firing"] if sees_quorum else NOT_OK, "the quorum is lost", "quorum")
            if sees_quorum and state["health"] != "bad":
                yield f"the quorum is lost, but the health is {state['health']}"
        else:
            yield from expect(state, ["firing"], "Samsa is not connected", "unreachable")
        for alert in ("offline", "under-min-isr", "under-replicated"):
            yield from expect(state, NOT_OK, "the quorum is lost", alert)
    else:
        yield from expect(state, ["ok"], "brokers run", "unreachable")
        yield from expect(state, ["firing" if down else "ok"], f"the brokers down are {down or 'none'}", "brokers-down")
        if sees_quorum:
            yield from expect(state, ["ok"], "the quorum holds", "quorum")
        if down and not world.withdrawn:
            yield from one_broker_down_faults(state, refused, counted)
    if not down:
        yield from healthy_faults(state, world, refused)


def one_broker_down_faults(state, refused, counted):
    yield from expect(state, ["firing"], "a broker is down", "under-replicated")
    yield from expect(state, ["firing"], "the topic strict needs three replicas", "under-min-isr")
    if any(len(TOPICS[topic][1][index]) == 1 for topic, index in refused):
        yield from expect(state, ["firing"], "the only replica of a partition is down", "offline")
    if counted < len(refused) or state["health"] != "bad":
        yield f"{sorted(refused)} refuse writes, but {counted} are counted and the health is {state['health']}"


def healthy_faults(state, world, refused):
    if refused:
        yield f"the cluster has not recovered: {sorted(refused)} refuse writes"
    if state["health"] not in (("good", "unknown") if world.withdrawn else ("good",)):
        yield f"the cluster is healthy, but its health is {state['health']}"
    if not world.withdrawn:  # An alert that fired before stays firing while its evidence is hidden.
        for alert in CLUSTER_ALERTS:
            yield from expect(state, ["ok"], "the cluster is healthy", alert)


def group_faults(state, world, backlogs, overdue):
    """`overdue` names the groups that have left messages unread for longer than any verdict waits."""
    shown = {each["group"]: each for each in state["groups"]}
    now = datetime.datetime.fromisoformat(state["time"]).timestamp()
    in_full_view = not world.down and not world.withdrawn
    for group in GROUPS:
        backlog = backlogs[group]
        if backlog and not backlog.commits and not backlog.assigned:
            continue  # Its topics were recreated while it had no member, so nothing is left of it.
        age = now - backlog.first_unread if backlog and backlog.first_unread else 0
        # A problem keeps its verdict and its alert until the recovery has lasted.
        is_recovering = any(each["subject"] == group and each["recovering"] and each["kind"] not in ("expired", "lag")
                            for each in state["problems"])
        if group in shown:
            yield from figure_faults(shown[group], backlog, age, in_full_view, group in overdue, is_recovering)
        elif state["groupList"]["certainty"] == "exact" or in_full_view:
            yield f"{group} is missing from the list, which is {state['groupList']}"
        yield from alert_faults(state, group, backlog, age, in_full_view, group in overdue, is_recovering)


def figure_faults(shown, backlog, age, in_full_view, is_overdue, is_recovering):
    group, lag, seconds, verdict = shown["group"], shown["lag"], shown["lagSeconds"], shown["verdict"]
    if backlog is None:
        if is_upper_bound(lag) or verdict in ("keeping-up", "harmless"):
            yield f"nobody can count what {group} has left, but it is shown as {shown}"
        return
    too_high = lag["certainty"] == "exact" and lag["value"] > backlog.most
    if too_high or is_upper_bound(lag) and lag["value"] < backlog.least:
        yield f"{group} can read {backlog.least} to {backlog.most} messages, but its lag is {lag}"
    too_old = seconds["certainty"] == "exact" and backlog.least == backlog.most and seconds["value"] > age + 2
    if too_old or is_upper_bound(seconds) and seconds["value"] < age - 2:
        yield f"the first unread message of {group} is {age:.0f} s old, but its lag in time is {seconds}"
    if is_overdue and verdict in ("keeping-up", "harmless"):
        yield f"{group} has not moved for a long time, but it is {verdict}"
    if in_full_view and not (is_upper_bound(lag) and is_upper_bound(seconds)):
        yield f"nothing is broken or hidden, but {group} is shown as {shown}"
    if in_full_view and backlog.most == 0 and (lag["value"] != 0 or verdict != "keeping-up" and not is_recovering):
        yield f"{group} has read everything, but it is shown as {shown}"


def alert_faults(state, group, backlog, age, in_full_view, is_overdue, is_recovering):
    by_count = [("lag", group, "*")] + [("lag", group, None)] * bool(statuses(state, "lag", group))
    by_time = [("lag", group, "app-*")] * group.startswith("app-")
    by_verdict = [(alert, group, "*") for alert in ("stalled", "stopped") if statuses(state, alert, None, "*")]
    over = by_count + by_time if backlog is None else (
        by_count * (backlog.least > LAG_LIMIT) + by_time * (age > TIME_LIMIT_SECONDS + 2))
    for alert, _, pattern in over:
        why = f"{group} has {backlog.least if backlog else 'uncounted'} messages left, {age:.0f} s old"
        yield from expect(state, ["firing"] if in_full_view and backlog else NOT_OK, why, alert, group, pattern)
        if pattern:
            yield from expect(state, NOT_OK, why, alert, None, pattern)
    if is_overdue and by_verdict and all(statuses(state, *key) == ["ok"] for key in by_verdict):
        yield f"{group} has not moved for a long time, but its alerts on the verdict are ok"
    if in_full_view and backlog:
        # An alert resolves at four fifths of its limit.
        is_recent = backlog.least == backlog.most and age < TIME_LIMIT_SECONDS * 0.8 - 2
        is_short = backlog.most <= LAG_LIMIT * 0.8
        by_lag = by_count * is_short + by_time * is_recent
        if any((each["kind"], each["subject"], each["recovering"]) == ("lag", group, True) for each in state["problems"]):
            by_lag = []  # Its alerts resolve when the recovery has lasted.
        for key in by_lag + by_verdict * (backlog.most == 0 and not is_recovering):
            yield from expect(state, ["ok"], f"{group} has {backlog.most} messages left, {age:.0f} s old", *key)


def notification_faults(state, announced):
    """The events that an operator received must agree with the state."""
    for each in state["alerts"]:
        key = each["alert"], each.get("group"), each.get("pattern")
        is_pattern = key[2] and not key[1]  # A pattern fires through its groups.
        if not is_pattern and (each["status"] == "firing") != (key in announced):
            yield f"the alert {key} is {each['status']}, but its events say otherwise"
