"""`shop` is reset beside `shop-eu`, whose group is gone, and then counts again from the start."""
import json

from rig import cluster, equal, java, wait


def counts(dev, topic):
    # An open transaction makes the search incomplete, so the exit code may be 3.
    done = dev.run("topic", "search", topic, "--committed", "--limit", 100, "-c", "dev", "--json", code=None)
    found = json.loads(done.stdout)["messages"]
    return [message["value"] for message in found if message["key"] == "tea"]


def settled(dev, topic):
    return counts(dev, topic)[-1:] == ["3"]


def run(engine):
    with cluster(engine, "--set", "group.initial.rebalance.delay.ms=0") as dev:
        for topic in ("words", "shop.counted", "shop-eu.counted"):
            dev.create(topic)
        dev.send("words", [("k", word) for word in ("tea", "milk", "tea", "tea")])
        with java("streams", "WordCounts", dev.servers, dev.folder / "first", "shop", "shop-eu"):
            wait("both have counted", lambda: settled(dev, "shop.counted") and settled(dev, "shop-eu.counted"))
            listed = {each["application"]: each for each in dev.json("application", "list")["applications"]}
            equal("the applications", sorted(listed), ["shop", "shop-eu"])
            equal("what shop reads and writes", [listed["shop"]["inputs"], listed["shop"]["outputs"]],
                  [["words"], ["shop.counted"]])
            assert "member" in dev.run("application", "reset", "shop", "--yes", "-c", "dev", code=3).stderr
        wait("the members have left", lambda: all(each["members"] == 0 for each in dev.json("group", "list")["groups"]))
        dev.json("group", "delete", "shop-eu", "--yes")

        before = dev.topics()
        others = {topic for topic in before if topic.startswith("shop-eu-")}
        equal("the internal topics of shop-eu", len(others), 3)
        plan = dev.json("application", "reset", "shop", "--yes")["plan"]
        equal("the deleted topics", sorted(before - dev.topics()),
              ["shop-by-key-changelog", "shop-counts-changelog", "shop-counts-repartition"])
        assert others <= {line["what"] for line in plan["lines"]}, f"the plan omits what it leaves alone: {plan}"

        dev.json("topic", "purge", "shop.counted", "--yes")
        with java("streams", "WordCounts", dev.servers, dev.folder / "second", "shop"):
            wait("shop has counted again", lambda: settled(dev, "shop.counted"))
        assert max(map(int, counts(dev, "shop.counted"))) == 3, "shop has continued with its old counts"
