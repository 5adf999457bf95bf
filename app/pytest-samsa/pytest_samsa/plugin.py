"""The fixtures and the marker."""
import warnings
from collections.abc import Generator, Iterator, Sequence
from typing import NamedTuple

import pytest

from .cluster import Cluster, FaultWarning, Json, SamsaError


class _Test(NamedTuple):
    cluster: Cluster
    checkup: bool
    waive: Sequence[str]
    strict: bool


_TEST = pytest.StashKey[_Test]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--samsa-checkup", action="store_true",
                     help="fail a test that uses the samsa fixture if the check-up finds an error")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "samsa(*arguments, checkup=False, waive=(), strict=False): the arguments of "
                                       "`samsa cluster serve` for this test's cluster, whether an error in the "
                                       "check-up fails the test, rules that do not, and whether warnings do")


@pytest.fixture(scope="session")
def samsa_arguments() -> Sequence[str]:
    """The arguments of `samsa cluster serve` for tests without a marker. Override it to fork a prepared cluster."""
    return ()


@pytest.fixture
def samsa(request: pytest.FixtureRequest, samsa_arguments: Sequence[str]) -> Iterator[Cluster]:
    """A Kafka cluster that only this test uses."""
    markers = list(request.node.iter_markers("samsa"))  # The closest one comes first.
    settings = {key: value for marker in reversed(markers) for key, value in marker.kwargs.items()}
    if unknown := settings.keys() - {"checkup", "waive", "strict"}:
        raise TypeError("the samsa marker takes words such as '--brokers', '1', and checkup=, waive= and strict=, "
                        f"not {sorted(unknown)}")
    arguments = next((marker.args for marker in markers if marker.args), samsa_arguments)
    waive, strict = settings.get("waive", ()), bool(settings.get("strict"))
    wishes = (marker.kwargs.get("checkup", True) for marker in markers
              if "checkup" in marker.kwargs or any(marker.kwargs.values()))
    checkup = next(wishes, request.config.getoption("--samsa-checkup"))
    with Cluster(*map(str, arguments)) as cluster:
        if cluster.call("status")["engine"] == "samsa":  # Apache Kafka has no check-up.
            cluster.observe()
        cluster.waivers = [waive] if isinstance(waive, str) else list(waive)
        request.node.stash[_TEST] = _Test(cluster, checkup, cluster.waivers, strict)
        yield cluster


def _finish(test: _Test, failed: bool) -> Json:
    try:
        return test.cluster.call("finish", failed=failed, waive=test.waive, strict=test.strict)
    except SamsaError:  # The test may have closed its cluster, and its own result matters more.
        return {"neverFired": [], "report": ""}


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None, None, None]:
    """Runs the check-up as part of the test, so that it counts as a failure and not as an error in teardown."""
    __tracebackhide__ = True
    yield
    if test := item.stash.get(_TEST, None):
        if test.checkup:
            test.cluster.assert_checkup_passes(test.waive, test.strict)
        answer = _finish(test, failed=False)
        if "serviceFailure" in answer:
            raise SamsaError(answer["serviceFailure"])
        for line in answer["neverFired"]:
            warnings.warn(f"never fired: {line}", FaultWarning, stacklevel=1)


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Adds the seed, the faults and the findings to a failure, once xfail and unittest have had their say."""
    report = yield
    if report.when == "call" and report.failed and _TEST in item.stash:
        answer = _finish(item.stash[_TEST], failed=True)
        unfired = "".join(f"samsa: never fired: {line}\n" for line in answer["neverFired"])
        report.sections.append(("Samsa", unfired + answer["report"]))
    return report
