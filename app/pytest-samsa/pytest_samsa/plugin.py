"""The fixtures and the marker."""
import functools
import warnings
from collections.abc import Generator, Iterator, Sequence
from typing import Any, NamedTuple

import pytest

from .cluster import Cluster, FaultWarning, Json, SamsaError


class _Test(NamedTuple):
    clusters: list[Cluster]
    checkup: bool
    waive: Sequence[str]
    strict: bool


_TEST = pytest.StashKey[_Test]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--samsa-checkup", action="store_true",
                     help="fail a test that uses the samsa fixture if the check-up finds an error")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "samsa(*arguments, topics=(), checkup=False, waive=(), strict=False): the "
                                       "arguments of `samsa cluster serve` for this test's cluster, its topics, "
                                       "whether an error in the check-up fails the test, rules that do not, and "
                                       "whether warnings do")


@pytest.fixture(scope="session")
def samsa_arguments() -> Sequence[str]:
    """The arguments of `samsa cluster serve` for tests without a marker. Override it to fork a prepared cluster."""
    return ()


def _settings(item: pytest.Item) -> dict[str, Any]:
    """The keywords of a test's markers. The closest marker wins."""
    settings = {key: value for marker in reversed(list(item.iter_markers("samsa"))) for key, value in marker.kwargs.items()}
    if unknown := settings.keys() - {"topics", "checkup", "waive", "strict"}:
        raise TypeError("the samsa marker takes words such as '--brokers', '1', and topics=, checkup=, waive= and "
                        f"strict=, not {sorted(unknown)}")
    return settings


def _begin(item: pytest.Item, clusters: list[Cluster], checkup_by_default: bool) -> None:
    settings = _settings(item)
    waive = settings.get("waive", ())
    waive = [waive] if isinstance(waive, str) else list(waive)
    wishes = (marker.kwargs.get("checkup", True) for marker in item.iter_markers("samsa")
              if "checkup" in marker.kwargs or marker.kwargs.get("waive") or marker.kwargs.get("strict"))
    for cluster in clusters:
        cluster.call("begin")
        if "waive" in settings:
            item.addfinalizer(functools.partial(setattr, cluster, "waivers", cluster.waivers))
            cluster.waivers = waive
    item.stash[_TEST] = _Test(clusters, next(wishes, checkup_by_default), waive, bool(settings.get("strict")))


@pytest.fixture
def samsa(request: pytest.FixtureRequest, samsa_arguments: Sequence[str]) -> Iterator[Cluster]:
    """A Kafka cluster that only this test uses."""
    arguments = next((marker.args for marker in request.node.iter_markers("samsa") if marker.args), samsa_arguments)
    with Cluster(*map(str, arguments), topics=_settings(request.node).get("topics", ())) as cluster:
        _begin(request.node, [cluster], request.config.getoption("--samsa-checkup"))
        yield cluster


def _finish(test: _Test, cluster: Cluster, failed: bool) -> Json:
    try:
        return cluster.call("finish", failed=failed, waive=test.waive, strict=test.strict)
    except SamsaError:  # The test may have closed its cluster, and its own result matters more.
        return {"neverFired": [], "report": ""}


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None]:
    """Runs the check-up as part of the test, so that it counts as a failure and not as an error in teardown."""
    __tracebackhide__ = True
    if _TEST not in item.stash and item.get_closest_marker("samsa"):  # It may use a cluster of the session.
        fixtures = getattr(item, "funcargs", {}).values()
        _begin(item, list(dict.fromkeys(each for each in fixtures if isinstance(each, Cluster))), False)
    yield
    if not (test := item.stash.get(_TEST, None)):
        return
    if test.checkup and not test.clusters and "no-client" not in test.waive:
        raise AssertionError("Samsa's check-up saw no client, because this test has no cluster [no-client]. Use the "
                             "fixture samsa or one that returns a Cluster, or waive 'no-client'.")
    for cluster in test.clusters:
        if test.checkup:
            cluster.assert_checkup_passes(test.waive, test.strict)
        answer = _finish(test, cluster, failed=False)
        if "serviceFailure" in answer:
            raise SamsaError(answer["serviceFailure"])
        for line in answer["neverFired"]:
            warnings.warn(f"never fired: {line}", FaultWarning, stacklevel=1)


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Adds the seed, the faults and the findings to a failure, once xfail and unittest have had their say."""
    report = yield
    if report.when == "call" and report.failed and (test := item.stash.get(_TEST, None)):
        for cluster in test.clusters:
            answer = _finish(test, cluster, failed=True)
            unfired = "".join(f"samsa: never fired: {line}\n" for line in answer["neverFired"])
            report.sections.append(("Samsa", unfired + answer["report"]))
    return report
