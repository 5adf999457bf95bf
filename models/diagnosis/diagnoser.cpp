#include "models/diagnosis/diagnoser.h"

#include "models/base/task.h"
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/inquirer.h"
#include "models/diagnosis/recent_changes.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"
#include "models/wire/wire_client.h"

#include <QDateTime>

namespace models::diagnosis {
namespace {

constexpr qint64 kSweepEveryMs = 20'000;

} // namespace

struct Diagnoser::Private {
    struct Summary {
        std::shared_ptr<const Diagnosis> diagnosis;
        qint64 changedMs = 0;
        qint64 takenMs = 0;
        bool hadLag = false;
        double lost = 0;
        session::ClusterSession::Changes changes;
    };

    [[nodiscard]] const timeline::Timeline& seen() const { return *session->timeline(); }

    /// When something last happened to the group that should not wait for its next diagnosis.
    [[nodiscard]] qint64 changedMs(const QString& group) const {
        const auto* record = seen().groupOf(group);
        if (record == nullptr)
            return 0;
        return std::max({record->membersChangedMs, record->disturbedMs, record->resumedMs,
                         record->jumps.value(record->jumps.size() - 1).timeMs});
    }

    [[nodiscard]] double lostBy(const QString& group) const {
        const auto* loss = session->problems()->find(problems::Problem::Kind::Expired, group);
        return loss != nullptr ? loss->amount : 0;
    }

    [[nodiscard]] bool hasLag(const QString& group) const {
        const auto* record = seen().groupOf(group);
        return record != nullptr &&
               std::ranges::any_of(record->partitions, [](const auto& progress) { return progress.lag > 0; });
    }

    void sweep() {
        if (isAsking || std::abs(seen().nowMs - sweptMs) < kSweepEveryMs)
            return;
        sweptMs = seen().nowMs;
        inquirer.setSeesTransactions(wire::WireClient::supportsConfig(session->config().client));
        summaries.removeIf([this](const auto& it) { return std::abs(sweptMs - it->takenMs) > summaryFreshMs(); });
        if (canAsk())
            ask(inquirer.takeInquiry(seen()));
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
                return inquire(InquiryClients(handle->config(), handle), inquiry, QDateTime::currentMSecsSinceEpoch());
            },
            [this](const Replies& replies) {
                isAsking = false;
                inquirer.apply(replies);
            },
            task::Lane::Blocking);
    }

    std::shared_ptr<const Diagnosis> diagnoseNow(const QString& group, const QString& topic) {
        const auto* listed = session->groups() ? session->groups()->find(group) : nullptr;
        History history = inquirer.historyOf(seen(), group, listed);
        if (listed == nullptr && session->groups() && !session->groups()->pending && session->hasLimitedAccess())
            history.problem = whyGroupMayBeHidden();
        history.changes = *session->changes();
        auto made = std::make_shared<Diagnosis>(diagnosis::diagnose(history, topic));
        if (const auto* loss = session->problems()->find(problems::Problem::Kind::Expired, group)) {
            addRecordedLoss(*made, *loss);
            nameRecentChanges(*made, history);
        }
        summaries.insert({group, topic},
                         {made, changedMs(group), seen().nowMs, hasLag(group), lostBy(group), session->changes()});
        return made;
    }

    Diagnoser* owner = nullptr;
    session::ClusterSession* session = nullptr;
    Inquirer inquirer = {};
    QHash<std::pair<QString, QString>, Summary> summaries = {}; ///< By group and topic.
    qint64 sweptMs = 0;
    bool isAsking = false;
};

Diagnoser::Diagnoser(session::ClusterSession* session)
    : QObject(session)
    , m_private(std::make_unique<Private>(Private{this, session})) {
    connect(session, &session::ClusterSession::observed, this, [this] { m_private->sweep(); });
    connect(session, &session::ClusterSession::stateChanged, this, [this] { m_private->summaries.clear(); });
}

Diagnoser::~Diagnoser() = default;

Diagnoser* Diagnoser::of(session::ClusterSession* session) {
    auto* existing = session->findChild<Diagnoser*>({}, Qt::FindDirectChildrenOnly);
    return existing != nullptr ? existing : new Diagnoser(session);
}

Diagnosis Diagnoser::diagnose(const QString& group, const QString& topic) {
    if (m_private->canAsk())
        m_private->ask(m_private->inquirer.takeInquiry(m_private->seen(), group));
    return *m_private->diagnoseNow(group, topic);
}

std::shared_ptr<const Diagnosis> Diagnoser::freshSummary(const QString& group) {
    return m_private->diagnoseNow(group, {});
}

std::shared_ptr<const Diagnosis> Diagnoser::summary(const QString& group, const QString& topic) {
    const auto known = m_private->summaries.value({group, topic});
    const bool isFresh = known.diagnosis && known.changedMs == m_private->changedMs(group) &&
                         known.hadLag == m_private->hasLag(group) && known.lost == m_private->lostBy(group) &&
                         known.changes == m_private->session->changes() &&
                         std::abs(m_private->seen().nowMs - known.takenMs) < m_private->summaryFreshMs();
    return isFresh ? known.diagnosis : m_private->diagnoseNow(group, topic);
}

} // namespace models::diagnosis
