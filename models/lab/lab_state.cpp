#include "models/lab/lab_state.h"

#include "models/base/task.h"
#include "models/lab/engine_sentences.h"
#include "models/lab/lab_access.h"

#include <QDateTime>
#include <QTimer>

namespace models::lab {

using namespace Qt::StringLiterals;

namespace {

struct PartCall {
    const char* name;
    int everyMs;
};
/// In the order of LabState::Part.
constexpr PartCall kPartCalls[] = {{"faults", 700},     {"timeline", 700}, {"clients", 1000}, {"checkup", 1500},
                                   {"snapshots", 2000}, {"clock", 2000},   {"verbs", 60'000}};
constexpr int kRetryMs = 1000;
constexpr int kOverdueMs = 10'000;
constexpr int kWatchFaultsMs = 2000;

/// Counts a call as pending until its answer has been delivered or dropped.
class PendingCall {
public:
    explicit PendingCall(std::shared_ptr<std::atomic<int>> count)
        : m_count(std::move(count)) {
        ++*m_count;
    }
    ~PendingCall() { --*m_count; }
    Q_DISABLE_COPY_MOVE(PendingCall)

private:
    std::shared_ptr<std::atomic<int>> m_count;
};

} // namespace

LabState::LabState(const QString& cluster, QObject* parent)
    : QObject(parent)
    , m_cluster(cluster)
    , m_caller(std::bind_front(callLabInEnglish, cluster))
    , m_faultTimer(new QTimer(this)) {
    // The sidebar counts the faults, so they are followed until the last one has ended, even without a page.
    m_faultTimer->setInterval(kWatchFaultsMs);
    connect(m_faultTimer, &QTimer::timeout, this, [this] { poll(Part::Faults); });
}

void LabState::setCaller(Caller caller) {
    m_caller = std::move(caller);
    forget();
}

void LabState::forget() {
    m_content = {};
    m_engineCheckup = {};
    m_slots = {};
    m_faultTimer->stop();
    for (std::size_t i = 0; i < m_slots.size(); ++i)
        emit changed(static_cast<Part>(i));
}

const Client* LabState::findClient(const QString& keyOrName) const {
    const auto& all = m_content.clients;
    auto found = std::ranges::find(all, keyOrName, &Client::key);
    if (found == all.end() && std::ranges::count(all, keyOrName, &Client::name) == 1)
        found = std::ranges::find(all, keyOrName, &Client::name);
    return found == all.end() ? nullptr : &*found;
}

void LabState::ask(const QString& call, const QJsonObject& arguments, QObject* receiver, const Answered& answered) {
    askInEnglish(call, arguments, receiver, [answered](const Result<QJsonObject>& answer) {
        if (answer)
            answered(answer);
        else
            answered(std::unexpected(translatedError(answer.error())));
    });
}

void LabState::askInEnglish(const QString& call, const QJsonObject& arguments, QObject* receiver,
                            const Answered& answered) {
    task::run(
        receiver, [caller = m_caller, call, arguments] { return caller(call, arguments); },
        [answered, pending = std::make_shared<PendingCall>(m_pending)](const Result<QJsonObject>& answer) {
            answered(answer);
        },
        task::Lane::Blocking);
}

void LabState::poll(Part part) {
    Slot& polled = m_slots.at(static_cast<std::size_t>(part));
    if (polled.read.isDue())
        return refresh(part);
    if (!polled.read.isRunning() || polled.read.elapsedMs() < kOverdueMs || polled.error)
        return;
    // The call itself waits for minutes, and what is shown must not pass as current for that long.
    polled.error = Error{ErrorCode::TimedOut, m_cluster, tr("its supervisor has not answered for 10 s")};
    emit changed(part);
}

void LabState::refresh(Part part) {
    const auto index = static_cast<std::size_t>(part);
    Slot& asked = m_slots.at(index);
    if (asked.read.isRunning())
        return asked.read.request();
    QJsonObject arguments;
    if (part == Part::Timeline) {
        arguments.insert(u"limit", kEntriesMax / 5);
        if (!m_content.timeline.isEmpty())
            arguments.insert(u"after", m_content.timeline.last().id);
    }
    ask(QLatin1String(kPartCalls[index].name), arguments, this,
        asked.read.begin([this, part, index, &asked](const Result<QJsonObject>& answer) {
            asked.read.pause(answer ? kPartCalls[index].everyMs : kRetryMs);
            asked.error = answer ? std::nullopt : std::optional(answer.error());
            if (answer) {
                asked.arrivedMs = QDateTime::currentMSecsSinceEpoch();
                take(part, *answer);
            }
            if (asked.read.isRequested())
                refresh(part);
            emit changed(part);
        }));
}

void LabState::take(Part part, const QJsonObject& answer) {
    switch (part) {
    case Part::Faults: {
        const QJsonObject script = answer[u"script"].toObject();
        m_content.faults = m_content.endedFaults = listFromJson<Fault>(answer[u"faults"]);
        m_content.faults.removeIf([](const Fault& fault) { return fault.ended; });
        m_content.endedFaults.removeIf([](const Fault& fault) { return !fault.ended; });
        m_content.hitsArePartial = !answer[u"unheard"].toArray().isEmpty();
        m_content.likeKafka = answer[u"likeKafka"].toBool();
        m_content.scriptRuns = !script.isEmpty();
        m_content.scriptName = script[u"name"].toString();
        m_content.scriptSeed = script[u"seed"].toVariant().toString();
        m_content.scriptFired = script[u"fired"].toInteger();
        if (m_content.faults.isEmpty() && !m_content.scriptRuns)
            m_faultTimer->stop();
        else
            m_faultTimer->start();
        break;
    }
    case Part::Timeline:
        takeTimeline(answer);
        break;
    case Part::Clients:
        m_content.clients = listFromJson<Client>(answer[u"clients"]);
        m_content.clients.removeIf([](const Client& client) { return isExemptClient(client.name); });
        std::ranges::sort(m_content.clients, {}, [](const Client& one) { return std::tie(one.name, one.key); });
        m_content.unheard = brokersFromJson(answer[u"unheard"]);
        break;
    case Part::Checkup:
        m_engineCheckup = Checkup::fromJson(answer);
        mergeCheckup();
        break;
    case Part::Snapshots:
        m_content.snapshots = listFromJson<SavedSnapshot>(answer[u"snapshots"]);
        break;
    case Part::Clock:
        m_content.aheadMs = answer[u"aheadMs"].toInteger();
        break;
    case Part::Verbs:
        m_content.verbs = listFromJson<Verb>(answer[u"verbs"]);
        break;
    }
}

void LabState::setStalledGroups(const QStringList& groups) {
    if (std::exchange(m_stalledGroups, groups) == groups)
        return;
    mergeCheckup();
    emit changed(Part::Checkup);
}

void LabState::mergeCheckup() {
    m_content.checkup = m_engineCheckup;
    auto& findings = m_content.checkup.findings;
    const auto passed = std::ranges::find_if(
        findings, [](const Finding& each) { return each.rule == u"stuck" && each.level == Finding::Level::Passed; });
    if (m_stalledGroups.isEmpty() || passed == findings.end())
        return;
    passed->level = Finding::Level::Warning;
    const char* title = QT_TR_NOOP("Samsa finds a stalled group: %1");
    passed->title = tr(title).arg(m_stalledGroups.join(u", "));
    passed->englishTitle = QString::fromLatin1(title).arg(m_stalledGroups.join(u", "));
    passed->detail = tr("The clients' requests do not show why. The group's page under Consumers has the diagnosis.");
    std::ranges::stable_sort(findings, {}, &Finding::level);
}

void LabState::takeTimeline(const QJsonObject& answer) {
    auto& timeline = m_content.timeline;
    const auto entries = listFromJson<TimelineEntry>(answer[u"entries"]);
    for (const auto& entry : entries)
        if (timeline.isEmpty() || entry.id > timeline.last().id)
            timeline.append(entry);
    if (timeline.size() > kEntriesMax)
        timeline.remove(0, timeline.size() - kEntriesMax);
    m_content.timelineIsCut = answer[u"dropped"].toInteger() > 0 || (!timeline.isEmpty() && timeline.first().id > 1);
}

} // namespace models::lab
