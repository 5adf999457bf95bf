#include "models/diagnosis/diagnoser.h"

#include "models/base/task.h"
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/recorder.h"
#include "models/session/cluster_session.h"
#include "models/wire/admin_client.h"
#include "models/wire/wire_client.h"

#include <QDateTime>

namespace models::diagnosis {
namespace {

constexpr qint64 kSweepEveryMs = 20'000;

} // namespace

struct Diagnoser::Private {
    struct Summary {
        std::shared_ptr<const Diagnosis> diagnosis;
        quint64 revision = 0;
    };

    /// Records the session's snapshot, unless that has been done.
    void catchUp() {
        const auto& groups = session->groups();
        if (groups.generation == std::exchange(generation, groups.generation))
            return;
        if (!groups) { // The session leads to another cluster now.
            recorder = {};
            summaries.clear();
            return;
        }
        // A snapshot keeps the time of the one before if some broker did not answer.
        const bool isDated = groups.takenMs != std::exchange(takenMs, groups.takenMs);
        recorder.record(*groups, session->topics().data, isDated ? takenMs : QDateTime::currentMSecsSinceEpoch());
        if (isAsking || std::abs(recorder.nowMs() - sweptMs) < kSweepEveryMs)
            return;
        sweptMs = recorder.nowMs();
        recorder.setSeesTransactions(wire::WireClient::supportsConfig(session->config().client));
        summaries.removeIf([this](const auto& it) { return sweptMs - it->diagnosis->takenMs > summaryFreshMs(); });
        if (canAsk())
            ask(recorder.takeInquiry());
    }

    /// The more groups there are, the longer a summary is reused.
    [[nodiscard]] qint64 summaryFreshMs() const {
        return std::clamp<qint64>(session->groups() ? 30 * session->groups()->groups.size() : 0, 5000, 30'000);
    }

    [[nodiscard]] bool canAsk() const {
        return !isAsking && session->state() == session::SessionState::Connected && session->handle() != nullptr;
    }

    void ask(const Inquiry& inquiry) {
        if (inquiry.isEmpty())
            return;
        isAsking = true;
        task::run(
            owner,
            [inquiry, handle = session->handle()] {
                wire::AdminClient admin(handle->config(), handle);
                return inquire(admin, inquiry, QDateTime::currentMSecsSinceEpoch());
            },
            [this](const Replies& replies) {
                isAsking = false;
                recorder.apply(replies);
            },
            task::Lane::Blocking);
    }

    std::shared_ptr<const Diagnosis> diagnoseNow(const QString& group, const QString& topic) {
        auto made = std::make_shared<const Diagnosis>(diagnosis::diagnose(recorder.historyOf(group), topic));
        summaries.insert({group, topic}, {made, recorder.revisionOf(group)});
        return made;
    }

    Diagnoser* owner = nullptr;
    session::ClusterSession* session = nullptr;
    Recorder recorder = {};
    QHash<std::pair<QString, QString>, Summary> summaries = {}; ///< By group and topic.
    quint64 generation = 0;
    qint64 takenMs = 0;
    qint64 sweptMs = 0;
    bool isAsking = false;
};

Diagnoser::Diagnoser(session::ClusterSession* session)
    : QObject(session)
    , m_private(std::make_unique<Private>(Private{this, session})) {
    connect(session, &session::ClusterSession::groupsChanged, this, [this] { m_private->catchUp(); });
    m_private->catchUp();
}

Diagnoser::~Diagnoser() = default;

Diagnoser* Diagnoser::of(session::ClusterSession* session) {
    auto* existing = session->findChild<Diagnoser*>({}, Qt::FindDirectChildrenOnly);
    return existing != nullptr ? existing : new Diagnoser(session);
}

Diagnosis Diagnoser::diagnose(const QString& group, const QString& topic) {
    m_private->catchUp();
    if (m_private->canAsk())
        m_private->ask(m_private->recorder.takeInquiry(group));
    return *m_private->diagnoseNow(group, topic);
}

std::shared_ptr<const Diagnosis> Diagnoser::summary(const QString& group, const QString& topic) {
    m_private->catchUp();
    const Recorder& recorder = m_private->recorder;
    const auto known = m_private->summaries.value({group, topic});
    const bool isFresh = known.diagnosis && known.revision == recorder.revisionOf(group) &&
                         std::abs(recorder.nowMs() - known.diagnosis->takenMs) < m_private->summaryFreshMs();
    return isFresh ? known.diagnosis : m_private->diagnoseNow(group, topic);
}

QList<RatePoint> Diagnoser::rates(const QString& group, const QString& topic) {
    m_private->catchUp();
    return ratesOf(m_private->recorder.historyOf(group), topic);
}

} // namespace models::diagnosis
