#include "models/replay/letters/resend_turn.h"

#include "models/replay/text.h"
#include "models/wire/access_probes.h"

#include <QCryptographicHash>
#include <QDeadlineTimer>
#include <QRandomGenerator>

namespace models::replay {
namespace {

constexpr std::chrono::milliseconds kTurnPause{100};
/// No portion takes this long, so the run of a transaction that stays open has crashed.
constexpr std::chrono::seconds kAbandonedTransactionTime{8};

QString turnLockName(const Prepared& prepared) {
    const QByteArray topic = QString(prepared.target.clusterId + u':' + prepared.resend->topic).toUtf8();
    return QStringLiteral("letters+") +
           QString::fromLatin1(QCryptographicHash::hash(topic, QCryptographicHash::Sha256).toHex().left(16));
}

/// How long the other run must do nothing to count as finished. It is random, and grows with each fencing, so that two
/// runs cannot keep fencing each other.
std::chrono::milliseconds quietTimeAfter(int fencings) {
    constexpr int kShortestMs = 500, kDoublingsMax = 5;
    const int leastMs = kShortestMs << std::min(fencings, kDoublingsMax);
    return std::chrono::milliseconds(QRandomGenerator::global()->bounded(leastMs, 2 * leastMs));
}

} // namespace

ResendTurn::ResendTurn(const Prepared& prepared, const ReplayStore& store, ReplayControl& control,
                       RunProgress& progress)
    : m_prepared(prepared)
    , m_control(control)
    , m_progress(progress)
    , m_lock(store.lockPath(turnLockName(prepared))) {
    m_lock.setStaleLockTime(0); // It is held as long as its process lives.
}

Result<void> ResendTurn::await(bool mayBeOwn) {
    TRY(awaitThisComputer());
    if (m_prepared.transactional && !m_prepared.target.transactionsMustWait() && (m_isFenced || !mayBeOwn))
        TRY(awaitOtherComputers());
    m_isFenced = false;
    m_progress.endWaiting();
    return {};
}

bool ResendTurn::noteFencing(const Error& error) {
    m_isFenced = m_prepared.transactional && wire::isFencing(error);
    m_fencings += m_isFenced ? 1 : 0;
    return m_isFenced;
}

/// This also protects a record in samsa.db, which is written after the commit, and runs without transactions.
Result<void> ResendTurn::awaitThisComputer() {
    while (!m_lock.isLocked() && !m_lock.tryLock(0) && m_lock.error() == QLockFile::LockFailedError)
        TRY(pause());
    return {};
}

Result<void> ResendTurn::awaitOtherComputers() {
    const auto look = [this] {
        return wire::useOfTransactionalId(m_prepared.order.target, transactionalIdOfLetters(m_prepared.resend->topic))
            .value_or(wire::TransactionalIdUse());
    };
    auto seen = look();
    if (!seen.isOpen && !m_isFenced)
        return {};
    const auto patience = [&] { return seen.isOpen ? kAbandonedTransactionTime : quietTimeAfter(m_fencings); };
    for (QDeadlineTimer quiet(patience()); !quiet.hasExpired();) {
        TRY(pause());
        if (const auto now = look(); std::exchange(seen, now) != now)
            quiet.setRemainingTime(patience());
    }
    return {};
}

Result<void> ResendTurn::pause() {
    const QString& topic = m_prepared.resend->topic;
    m_progress.setWaiting(Text::tr("another run is sending dead letters from %1").arg(topic));
    if (m_control.waitFor(kTurnPause))
        return {};
    return fail(ErrorCode::Cancelled, Text::tr("replay %1").arg(topic), Text::tr("stopped"));
}

} // namespace models::replay
