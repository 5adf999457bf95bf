// Fills in the last write, the readers and the format of the listed topics, a portion at a time.
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/session/cluster_session.h"
#include "models/topics/topic_table_model.h"
#include "ui/topics/topics_page.h"
#include "ui/widgets/table_view.h"

#include <QDateTime>
#include <QHeaderView>

namespace ui::topics {

using models::topics::TopicTableModel;

namespace {

constexpr qsizetype kUsePortion = 500;
constexpr qint64 kWrittenPauseMs = 10'000; ///< Before a topic whose offsets have changed is read again.
constexpr qint64 kDoubtPauseMs = 60'000;   ///< Before an answer that was not exact is asked for again.
constexpr qint64 kFormatPauseMs = 300'000; ///< Before a known format is read again.

/// It changes whenever the topic is written, trimmed or created again.
size_t offsetsMark(const models::session::Topic& topic) {
    size_t mark = qHash(topic.id);
    for (const auto& partition : topic.partitions)
        mark = qHashMulti(mark, partition.begin, partition.end);
    return mark;
}

models::client::TopicState topicStateOf(const models::session::Topic& topic) {
    models::client::TopicState state{topic.name, topic.id, topic.internal, {}, topic.error};
    for (const auto& partition : topic.partitions)
        state.partitions.append(
            {partition.id, partition.leaderSilent ? -1 : partition.leader, partition.replicas, partition.inSync});
    return state;
}

} // namespace

bool TopicsPage::takeReaders() {
    const auto groups = m_session->groups();
    auto readers = groups ? models::topics::readersIn(*groups) : models::topics::Readers();
    if (readers.byTopic == m_model->readers().byTopic && readers.certainty == m_model->readers().certainty)
        return false;
    m_model->setReaders(std::move(readers));
    return true;
}

/// The topics in sight come first. The others are needed only while the list is sorted by one of these columns.
QStringList TopicsPage::topicsThatNeedUse() const {
    QStringList names = m_table->keysNearViewport();
    const int sorted = m_table->horizontalHeader()->sortIndicatorSection();
    if (sorted == TopicTableModel::LastWriteColumn || sorted == TopicTableModel::FormatColumn)
        names += m_session->topics()->names(m_internal->isChecked());
    names.removeDuplicates();
    return names;
}

void TopicsPage::requestUse() {
    if (!m_useRead.isDue() || !m_session->topics() || m_session->state() != models::session::SessionState::Connected)
        return;
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    QList<models::client::TopicState> withFormat;
    QList<models::client::TopicState> withoutFormat;
    for (const auto& name : topicsThatNeedUse()) {
        const auto* topic = m_session->topics()->find(name);
        if (topic == nullptr)
            continue;
        const UseRead last = m_useReads.value(name);
        const bool hasChanged = last.mark != offsetsMark(*topic);
        if (hasChanged ? nowMs < last.timeMs + kWrittenPauseMs : last.isExact || nowMs < last.timeMs + kDoubtPauseMs)
            continue;
        (nowMs >= last.formatDueMs ? withFormat : withoutFormat).append(topicStateOf(*topic));
        if (withFormat.size() == kUsePortion)
            break;
    }
    if (!withFormat.isEmpty())
        readUse(withFormat, true);
    else if (!withoutFormat.isEmpty())
        readUse(withoutFormat, false);
}

void TopicsPage::readUse(const QList<models::client::TopicState>& states, bool readsFormats) {
    for (const auto& state : states)
        m_useReads[state.name].mark = offsetsMark(*m_session->topics()->find(state.name));
    const models::topics::UseRequest request{m_model->readers(), readsFormats};
    const auto read = [context = m_changes->queryContext(), states, request]() mutable {
        models::topics::TopicList topics;
        for (const auto& state : states)
            topics.append(&state);
        return models::topics::useOf(context, topics, request);
    };
    const auto take = [this, readsFormats](const QHash<QString, models::topics::TopicUse>& all) {
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        for (const auto& [name, use] : all.asKeyValueRange()) {
            UseRead& last = m_useReads[name];
            last.timeMs = nowMs;
            last.isExact = use.lastWriteMs.certainty.isExact() && (!readsFormats || use.formatCertainty.isExact());
            if (!use.format.isEmpty())
                last.formatDueMs = nowMs + kFormatPauseMs;
            else if (readsFormats && !use.formatCertainty.isExact())
                last.formatDueMs = nowMs + kDoubtPauseMs;
        }
        m_model->addUse(all, readsFormats);
        takeTopics();
    };
    models::task::run(this, read, m_useRead.begin(take), models::task::Lane::Blocking);
}

} // namespace ui::topics
