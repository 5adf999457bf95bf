#include "models/messages/transaction_marks.h"

#include "models/base/task.h"
#include "models/wire/transaction_inspector.h"

#include <QCoreApplication>
#include <QTimer>
#include <algorithm>

namespace models::messages {

using wire::InspectRange;
using Kind = TransactionMark::Kind;

namespace {

using namespace std::chrono_literals;

constexpr auto kTimeout = 4s;
constexpr qint64 kGapMax = 500; ///< offsets between two messages that are read through
constexpr int kSoonMs = 80, kLaterMs = 1000;
constexpr int kPlainMax = 10;
constexpr qsizetype kMarksMax = 200'000;

/// Of messages that stand close together one range.
QList<InspectRange> rangesOf(QList<TransactionMarks::Id> ids) {
    std::sort(ids.begin(), ids.end());
    QList<InspectRange> ranges;
    for (const auto& [partition, offset] : std::as_const(ids)) {
        if (!ranges.isEmpty() && ranges.last().partition == partition && offset - ranges.last().to <= kGapMax)
            ranges.last().to = offset + 1;
        else
            ranges.append({partition, offset, offset + 1});
    }
    return ranges;
}

} // namespace

TransactionMarks::TransactionMarks(QObject* parent)
    : QObject(parent)
    , m_timer(new QTimer(this)) {
    m_timer->setSingleShot(true);
    connect(m_timer, &QTimer::timeout, this, &TransactionMarks::ask);
}

TransactionMarks::~TransactionMarks() {
    if (m_inspector)
        m_inspector->cancel();
}

void TransactionMarks::setTopic(const client::ClientConfig& config, const QString& topic) {
    if (topic == m_topic && config == m_config)
        return;
    if (config != m_config) {
        if (m_inspector)
            m_inspector->cancel();
        m_inspector.reset();
        m_asking = m_unsupported = false;
    }
    m_config = config;
    m_topic = topic;
    forget();
}

void TransactionMarks::forget() {
    m_marks.clear();
    m_wanted.clear();
    m_plain = 0;
    ++m_number;
}

void TransactionMarks::want(const QList<Id>& ids) {
    if (m_topic.isEmpty() || m_unsupported)
        return;
    m_wanted.clear();
    for (const auto& id : ids)
        if (const auto known = m_marks.constFind(id); known == m_marks.cend() || known->kind == Kind::Waits)
            m_wanted.append(id);
    if (!m_wanted.isEmpty() && !m_timer->isActive())
        m_timer->start(m_plain < kPlainMax ? kSoonMs : kLaterMs);
}

void TransactionMarks::ask() {
    if (m_asking || m_wanted.isEmpty() || m_unsupported)
        return;
    if (!m_inspector)
        m_inspector = std::make_shared<wire::TransactionInspector>(m_config);
    m_asking = true;
    task::run(
        this,
        [look = m_inspector, topic = m_topic, ids = m_wanted] { return look->at(topic, rangesOf(ids), kTimeout); },
        [this, look = std::weak_ptr(m_inspector), ids = m_wanted, number = m_number](const auto& seen) {
            if (!m_inspector || m_inspector != look.lock())
                return;
            m_asking = false;
            if (!seen)
                m_unsupported = seen.error().code == ErrorCode::Unsupported;
            if (number == m_number && seen) {
                m_plain = seen->any || !seen->stableEnds.isEmpty() ? 0 : m_plain + 1;
                if (m_marks.size() > kMarksMax)
                    m_marks.clear();
                bool news = false;
                const auto judged = judge(ids, *seen);
                for (auto it = judged.cbegin(); it != judged.cend(); ++it) {
                    auto& mark = m_marks[it.key()];
                    news = news || mark != it.value();
                    mark = it.value();
                }
                m_wanted.removeIf([&judged](const Id& id) { return judged.contains(id); });
                if (news)
                    emit changed();
            }
            // Other messages were requested meanwhile. Those that stayed undecided wait for the next request.
            if (seen && !m_wanted.isEmpty() && m_wanted != ids)
                m_timer->start(kSoonMs);
        },
        task::Lane::Blocking);
}

QHash<TransactionMarks::Id, TransactionMark> TransactionMarks::judge(const QList<Id>& ids,
                                                                     const wire::TransactionsSeen& seen) {
    QHash<Id, TransactionMark> marks;
    for (const auto& id : ids) {
        const auto& [partition, offset] = id;
        const auto holds = [&id](const InspectRange& range) {
            return range.partition == id.first && range.from <= id.second && id.second < range.to;
        };
        if (std::none_of(seen.seen.begin(), seen.seen.end(), holds))
            continue;
        TransactionMark mark;
        for (const auto& aborted : seen.aborted)
            if (aborted.partition == partition && aborted.first <= offset && offset <= aborted.last)
                mark = {Kind::Aborted, aborted.producerId};
        if (const auto stable = seen.stableEnds.constFind(partition);
            stable != seen.stableEnds.cend() && offset >= *stable)
            mark = {Kind::Waits, -1};
        marks.insert(id, mark);
    }
    return marks;
}

} // namespace models::messages
