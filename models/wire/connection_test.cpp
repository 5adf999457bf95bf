#include "models/wire/connection_test.h"

#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "models/base/future_then.h"
#include "models/base/reason.h"
#include "models/client/cluster_handle.h"
#include "models/client/route_settings.h"
#include "models/client/tls_warning.h"
#include "models/network/kubectl.h"
#include "models/wire/connection_probe.h"

#include <QHostAddress>
#include <atomic>
#include <thread>
#include <vector>

namespace models::wire {
namespace {

using Probes = std::vector<std::unique_ptr<ConnectionProbe>>;

constexpr std::size_t kAtOnce = 16;
constexpr int kPortDefault = 9092; ///< librdkafka's

/// Runs `work` on every probe that has not failed, some at once.
void onEach(const Probes& probes, const std::function<void(ConnectionProbe&)>& work) {
    for (std::size_t from = 0; from < probes.size(); from += kAtOnce) {
        std::vector<std::jthread> threads;
        for (std::size_t i = from; i < std::min(probes.size(), from + kAtOnce); ++i)
            if (!probes[i]->failed())
                threads.emplace_back([&work, probe = probes[i].get()] { work(*probe); });
    }
}

struct BootstrapServer {
    QString host;
    int port = kPortDefault;
};

BootstrapServer givenOf(const QString& server) {
    const auto colon = server.lastIndexOf(u':');
    if (colon < 0 || server.endsWith(u']'))
        return {server.startsWith(u'[') ? server.mid(1, server.size() - 2) : server, kPortDefault};
    QString host = server.left(colon);
    if (host.startsWith(u'[') && host.endsWith(u']'))
        host = host.mid(1, host.size() - 2);
    return {host, server.mid(colon + 1).toInt()};
}

/// The config as far as our own TLS goes, without the login.
client::ClientConfig withoutLogin(client::ClientConfig config) {
    auto& protocol = config.properties[QStringLiteral("security.protocol")];
    if (protocol.compare(QLatin1String("SASL_SSL"), Qt::CaseInsensitive) == 0)
        protocol = QStringLiteral("SSL");
    else if (protocol.compare(QLatin1String("SASL_PLAINTEXT"), Qt::CaseInsensitive) == 0)
        protocol = QStringLiteral("PLAINTEXT");
    return config;
}

Finding routeFinding(const network::Route& route, const Error& error) {
    const bool ofLogin = error.code == ErrorCode::AuthenticationFailed;
    if (route.ssh)
        return Finding::SshFailed;
    if (!route.kubernetes)
        return ofLogin ? Finding::ProxyLoginRefused : Finding::ProxyUnreachable;
    if (network::isKubectlMissing(error))
        return Finding::KubectlMissing;
    return ofLogin ? Finding::KubectlLoginFailed : Finding::KubectlFailed;
}

/// Whether one of a broker's pods is in a namespace that no bootstrap server led to.
bool isInForeignNamespace(const QStringList& pods, const QStringList& known) {
    return std::ranges::any_of(pods, [&known](const QString& pod) {
        const QString prefix = pod.section(u'/', 0, 0) + u'/';
        return std::ranges::none_of(known, [&prefix](const QString& other) { return other.startsWith(prefix); });
    });
}

} // namespace

QString TestEndpoint::name() const {
    return host.contains(u':') ? QStringLiteral("[%1]:%2").arg(host).arg(port)
                               : QStringLiteral("%1:%2").arg(host).arg(port);
}

struct ConnectionTest::Private {
    client::ClientConfig config;
    TestLimits limits;
    const std::shared_ptr<platform::Flag> cancelSignal = std::make_shared<platform::Flag>();
    std::atomic<bool> cancelled{false};

    // ---- of the run ----------------------------------------------------------------------------------------------------------
    std::function<void(const StepReport&)> told;
    TestOutcome outcome;
    Probes servers;
    Security security;
    bool tls = false, sasl = false;
    bool tlsByLibrary = false, loginByLibrary = false;
    QString libraryReason;
    bool trustAll = false;
    QList<TestEndpoint> advertised;

    StepReport& report(TestStep step) { return outcome.steps[static_cast<int>(step)]; }
    void begin(TestStep step) {
        report(step).state = StepState::Running;
        if (told)
            told(report(step));
    }
    /// True: go on.
    bool end(TestStep step, StepState state) {
        auto& mine = report(step);
        mine.state = cancelled && state == StepState::Failed ? StepState::Stopped : state;
        for (const auto& place : mine.places)
            if (mine.finding == Finding::None && place.finding != Finding::None)
                mine.finding = place.finding;
        if (told)
            told(mine);
        return mine.state != StepState::Failed && mine.state != StepState::Stopped;
    }
    bool fails(TestStep step, Finding finding, const QString& detail) {
        report(step).finding = finding;
        report(step).detail = detail;
        return end(step, StepState::Failed);
    }

    /// A proxy and an ssh host look up names themselves.
    [[nodiscard]] bool resolvesNames() const { return security.route.isDirect() || security.route.kubernetes; }

    bool prepare();
    bool route();
    bool step(TestStep step, const std::function<void(ConnectionProbe&)>& work);
    bool names();
    bool encrypt();
    bool blame(TestStep shown, TestStep rightful);
    bool versions();
    bool login();
    bool loginByClient();
    bool metadata();
    bool addresses();
};

bool ConnectionTest::Private::prepare() {
    const QString protocol = config.properties.value(QStringLiteral("security.protocol")).toUpper();
    tls = protocol == QLatin1String("SSL") || protocol == QLatin1String("SASL_SSL");
    sasl = protocol.startsWith(QLatin1String("SASL_"));
    trustAll = client::tlsWarning(config, {}).has_value();
    auto made = Security::of(config);
    if (!made && made.error().code == ErrorCode::Unsupported) {
        libraryReason = made.error().why;
        loginByLibrary = true;
        made = Security::of(withoutLogin(config));
        if (!made && made.error().code == ErrorCode::Unsupported) {
            libraryReason = made.error().why;
            tlsByLibrary = true;
            return true;
        }
    }
    if (!made) {
        const bool ofTls = made.error().code == ErrorCode::TlsFailed || made.error().what.startsWith(u"ssl."),
                   ofRoute = client::isRouteSetting(made.error().what);
        return fails(ofTls     ? TestStep::Tls
                     : ofRoute ? TestStep::Route
                               : TestStep::Names,
                     Finding::SettingsUnusable, QStringLiteral("%1: %2").arg(made.error().what, made.error().why));
    }
    security = *made;
    return true;
}

/// The proxy or the ssh alone, before anything is asked of it.
bool ConnectionTest::Private::route() {
    // Without our own TLS there is no Security, but a way there is.
    const auto way = client::routeOf(config);
    if (!way)
        return fails(TestStep::Route, Finding::SettingsUnusable, way.error().why);
    security.route = *way;
    if (way->isDirect())
        return end(TestStep::Route, StepState::NotNeeded);
    report(TestStep::Route).detail = way->text();
    if (way->kubernetes) {
        limits.names = limits.ports = limits.route; // Each of these steps starts kubectl, which has to log in.
        for (auto& each : outcome.steps)
            each.byKubectl = true;
    }
    begin(TestStep::Route);
    const auto reached = network::reach(*way, std::chrono::steady_clock::now() + limits.route, cancelSignal->get());
    if (reached)
        return end(TestStep::Route, StepState::Good);
    return fails(TestStep::Route, routeFinding(*way, reached.error()), reached.error().why);
}

/// One step over all servers that came this far: good with all of them, warned with some, failed with none.
bool ConnectionTest::Private::step(TestStep which, const std::function<void(ConnectionProbe&)>& work) {
    begin(which);
    std::vector<ConnectionProbe*> tried;
    for (const auto& probe : servers)
        if (!probe->failed()) {
            tried.push_back(probe.get());
            probe->place().finding = Finding::None; // of a step before, that was believed
            probe->place().detail.clear();
        }
    onEach(servers, work);
    int good = 0, spoiled = 0;
    for (const auto* probe : tried) {
        report(which).places.append(probe->place());
        (probe->failed() ? spoiled : good) += 1;
        if (!probe->failed() && probe->place().finding != Finding::None)
            ++spoiled; // believed although something is wrong
    }
    return end(which, good == 0 ? StepState::Failed : spoiled > 0 ? StepState::Warned : StepState::Good);
}

bool ConnectionTest::Private::names() {
    const auto all = config.servers();
    for (const auto& server : all.mid(0, limits.serversMax)) {
        const auto given = givenOf(server);
        servers.push_back(std::make_unique<ConnectionProbe>(given.host, given.port, security, cancelSignal));
    }
    if (servers.empty())
        return fails(TestStep::Names, Finding::SettingsUnusable, Reason::tr("no bootstrap servers"));
    if (!resolvesNames())
        return end(TestStep::Names, StepState::NotNeeded);
    return step(TestStep::Names, [this](ConnectionProbe& probe) { probe.resolve(limits.names); });
}

bool ConnectionTest::Private::encrypt() {
    if (!tls || tlsByLibrary) {
        report(TestStep::Tls).byLibrary = tls;
        report(TestStep::Tls).detail = tls ? libraryReason : QString();
        return end(TestStep::Tls, StepState::NotNeeded);
    }
    return step(TestStep::Tls, [this](ConnectionProbe& probe) { probe.encrypt(trustAll, limits.tls); }) ||
           blame(TestStep::Tls, TestStep::Ports);
}

/// A step that failed because of one before it, which shows late: then that one has failed. Always false.
bool ConnectionTest::Private::blame(TestStep shown, TestStep rightful) {
    auto& mine = report(shown);
    if (mine.state != StepState::Failed || !std::all_of(mine.places.begin(), mine.places.end(),
                                                        [rightful](const auto& place) { return place.at == rightful; }))
        return false;
    report(rightful).places = mine.places;
    mine = {};
    mine.step = shown;
    mine.byKubectl = report(rightful).byKubectl;
    if (told)
        told(mine);
    return end(rightful, StepState::Failed);
}

bool ConnectionTest::Private::versions() {
    if (tlsByLibrary)
        return true;
    if (step(TestStep::Versions, [this](ConnectionProbe& probe) { probe.versions(limits.versions); }))
        return true;
    // With TLS 1.3 the other side complains late, and a TLS port complains of a client that has none. An ssh takes the
    // connection before it is through.
    return blame(TestStep::Versions, TestStep::Tls) || blame(TestStep::Versions, TestStep::Ports);
}

bool ConnectionTest::Private::login() {
    if (!sasl && !loginByLibrary)
        return end(TestStep::Login, StepState::NotNeeded);
    if (loginByLibrary)
        return loginByClient();
    // One after the other, and no further after a refusal: a wrong password that is tried everywhere may lock the user out.
    begin(TestStep::Login);
    const auto first = std::find_if(servers.begin(), servers.end(), [](const auto& probe) { return !probe->failed(); });
    if (first != servers.end())
        if (const auto can = canLogIn(security, (*first)->place().host, std::chrono::steady_clock::now() + limits.login,
                                      cancelSignal->get());
            !can)
            return fails(TestStep::Login, security.tokens ? Finding::TokenNotGiven : Finding::TicketNotGiven, can.error().toString());
    int good = 0;
    for (const auto& probe : servers) {
        if (probe->failed() || cancelled)
            continue;
        probe->place().finding = Finding::None;
        good += probe->login(limits.login) ? 1 : 0;
        report(TestStep::Login).places.append(probe->place());
        if (probe->place().finding == Finding::LoginRefused || probe->place().finding == Finding::MechanismNotTaken)
            return end(TestStep::Login, StepState::Failed);
    }
    const auto tried = report(TestStep::Login).places.size();
    return end(TestStep::Login, good == 0 ? StepState::Failed : good < tried ? StepState::Warned : StepState::Good);
}

/// librdkafka does what we cannot; its first word about a refused login ends it, otherwise its metadata.
bool ConnectionTest::Private::loginByClient() {
    report(TestStep::Login).byLibrary = true;
    begin(TestStep::Login);
    struct Shared {
        platform::Flag done;
        std::mutex mutex; ///< guards what follows
        std::optional<Result<client::ClusterMetadata>> answer;
        void settle(Result<client::ClusterMetadata> result) {
            const std::lock_guard lock(mutex);
            if (!answer)
                answer = std::move(result);
            done.raise();
        }
    };
    auto shared = std::make_shared<Shared>();
    auto opened = client::ClusterHandle::open(config, [shared](const client::ClientEvent& event) {
        if (event.kind == client::ClientEvent::Kind::Error && (event.code == ErrorCode::AuthenticationFailed || event.code == ErrorCode::TlsFailed))
            shared->settle(fail(event.code, {}, event.text));
    });
    if (!opened)
        return fails(TestStep::Login, Finding::SettingsUnusable, QStringLiteral("%1: %2").arg(opened.error().what, opened.error().why));
    (*opened)->setTimeout(limits.library);
    task::then((*opened)->metadata(),
               [shared](const Result<client::ClusterMetadata>& answer) { shared->settle(answer); });
    platform::Awaited fds[] = {{shared->done.get()}, {cancelSignal->get()}};
    platform::waitFor(fds, static_cast<int>(limits.library.count()) + 1000);
    (*opened)->close();
    const std::lock_guard lock(shared->mutex);
    if (cancelled)
        return end(TestStep::Login, StepState::Stopped);
    if (!shared->answer)
        return fails(TestStep::Login, Finding::AnswerTimedOut, {});
    if (!*shared->answer) {
        const auto& error = shared->answer->error();
        const auto finding = error.code == ErrorCode::AuthenticationFailed ? Finding::LoginRefused : error.code == ErrorCode::TlsFailed ? Finding::TlsRefused
            : error.code == ErrorCode::TimedOut                          ? Finding::AnswerTimedOut
                                                                         : Finding::Other;
        return fails(TestStep::Login, finding, error.why);
    }
    outcome.clusterId = (*shared->answer)->clusterId;
    for (const auto& broker : (*shared->answer)->brokers) {
        TestEndpoint place;
        place.broker = broker.id;
        place.host = broker.host;
        place.port = broker.port;
        advertised.append(place);
    }
    report(TestStep::Login).detail = libraryReason;
    return end(TestStep::Login, StepState::Good);
}

/// Who the brokers say they are.
bool ConnectionTest::Private::metadata() {
    Error last{ErrorCode::Unreachable, {}, {}, 0};
    for (const auto& probe : servers) {
        if (probe->failed())
            continue;
        protocol::MetadataRequest request;
        request.topics.emplace(); // none, not all
        const auto answer =
            probe->ask<protocol::MetadataResponse>(std::move(request), Attempt::tr("metadata"), limits.versions);
        if (!answer) {
            last = answer.error();
            continue;
        }
        outcome.clusterId = answer->clusterId ? QString::fromStdString(*answer->clusterId) : QString();
        for (const auto& broker : answer->brokers) {
            TestEndpoint place;
            place.broker = broker.nodeId;
            place.host = QString::fromStdString(broker.host);
            place.port = broker.port;
            advertised.append(place);
        }
        return true;
    }
    if (last.code == ErrorCode::Unreachable && !sasl)
        return fails(TestStep::Login, Finding::LoginWanted, last.why);
    return fails(TestStep::Addresses, last.code == ErrorCode::TimedOut ? Finding::AnswerTimedOut : Finding::Other, last.why);
}

bool ConnectionTest::Private::addresses() {
    begin(TestStep::Addresses);
    if (advertised.isEmpty())
        return fails(TestStep::Addresses, Finding::NothingAdvertised, {});
    outcome.brokers = static_cast<int>(advertised.size());
    Probes probes;
    for (const auto& place : advertised.mid(0, limits.brokersMax)) {
        probes.push_back(std::make_unique<ConnectionProbe>(place.host, place.port, security, cancelSignal));
        probes.back()->place().broker = place.broker;
    }
    onEach(probes, [this](ConnectionProbe& probe) {
        bool going = (!resolvesNames() || probe.resolve(limits.names)) && probe.dial(limits.ports);
        if (going && tls && !tlsByLibrary)
            going = probe.encrypt(trustAll, limits.tls);
        if (tlsByLibrary)
            return;
        going = going && probe.versions(limits.versions);
        // A password goes readable only to this computer; elsewhere that a Kafka answers is enough.
        const bool readable = security.sendsSecret() && !tls && !QHostAddress(probe.place().addresses.value(0)).isLoopback();
        if (going && sasl && !loginByLibrary && !readable)
            probe.login(limits.login);
    });
    QStringList known;
    for (const auto& server : servers)
        known << server->place().host << server->place().addresses;
    int good = 0, foreign = 0;
    for (const auto& probe : probes) {
        probe->close();
        auto place = probe->place();
        place.foreign =
            security.route.kubernetes ? isInForeignNamespace(place.addresses, known) : isForeignHost(place.host, known);
        foreign += place.foreign;
        report(TestStep::Addresses).places.append(place);
        good += probe->failed() ? 0 : 1;
    }
    // A client needs every one of them: the partitions that an unreachable broker leads cannot be read.
    if (good < static_cast<int>(probes.size()))
        return end(TestStep::Addresses, StepState::Failed);
    return end(TestStep::Addresses, foreign > 0 ? StepState::Warned : StepState::Good);
}

bool isForeignHost(const QString& host, const QStringList& known) {
    const auto bare = [](QString name) {
        if (name.endsWith(u'.'))
            name.chop(1);
        return name.toLower();
    };
    const auto domain = [](const QString& name) { return name.section(u'.', -2); };
    const QHostAddress address(host);
    const bool here = address.isLoopback() || bare(host) == QLatin1String("localhost");
    return std::none_of(known.begin(), known.end(), [&](const QString& one) {
        if (bare(one) == bare(host))
            return true;
        const QHostAddress other(one);
        if (here || other.isLoopback() || bare(one) == QLatin1String("localhost"))
            return here && (other.isLoopback() || bare(one) == QLatin1String("localhost"));
        if (!address.isNull() && !other.isNull())
            return address.protocol() == other.protocol() && address.isInSubnet(other, address.protocol() == QAbstractSocket::IPv4Protocol ? 16 : 48);
        if (!address.isNull() || !other.isNull())
            return false;
        // Two names without a domain are two machines of one network.
        return bare(one).contains(u'.') == bare(host).contains(u'.') && (!bare(host).contains(u'.') || domain(bare(one)) == domain(bare(host)));
    });
}

ConnectionTest::ConnectionTest(client::ClientConfig config, TestLimits limits) : d(std::make_unique<Private>()) {
    d->config = std::move(config);
    d->limits = limits;
    for (int i = 0; i < kTestSteps; ++i) {
        StepReport report;
        report.step = static_cast<TestStep>(i);
        d->outcome.steps.append(report);
    }
}

ConnectionTest::~ConnectionTest() = default;

TestOutcome ConnectionTest::run(const std::function<void(const StepReport&)>& told) {
    d->told = told;
    d->outcome.good = d->prepare() && d->route() && d->names() &&
                      d->step(TestStep::Ports, [this](ConnectionProbe& probe) { probe.dial(d->limits.ports); }) &&
                      d->encrypt() && d->versions() && d->login() && (d->loginByLibrary || d->metadata()) &&
                      d->addresses();
    for (auto& probe : d->servers)
        probe->close();
    d->outcome.cancelled = d->cancelled;
    return d->outcome;
}

void ConnectionTest::cancel() {
    d->cancelled = true;
    d->cancelSignal->raise();
}

} // namespace models::wire
