#include "ui/replay/copy_source.h"

#include "models/replay/duplicates.h"
#include "ui/query/query_bar.h"
#include "ui/sending/form_parts.h"
#include "ui/shell/error_text.h"
#include "ui/theme/icons.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"
#include "ui/widgets/pill.h"

#include <QBoxLayout>
#include <QCompleter>
#include <QLineEdit>
#include <QSpinBox>

namespace ui::replay {

using models::session::SessionState;

CopySource::CopySource(sending::ReplayTools tools, QWidget* parent)
    : QWidget(parent)
    , m_tools(std::move(tools))
    , m_clusterBox(new sending::ClusterBox(tr("From cluster"), this))
    , m_topicBox(new widgets::ChoiceBox(this))
    , m_rate(sending::rateField(this))
    , m_bar(new query::QueryBar(query::Limit::Time | query::Limit::Partitions, this))
    , m_extras(new QWidget(this))
    , m_notice(new QWidget(this)) {
    m_clusterBox->setPlaceholderText(tr("Choose a cluster"));
    m_topicBox->setAccessibleName(tr("From topic"));
    m_topicBox->setPlaceholderText(tr("Choose a topic"));
    sending::limitWidth(m_topicBox);
    widgets::setMono(m_topicBox);
    auto* first = sending::controlRow();
    first->addWidget(m_clusterBox);
    first->addWidget(m_topicBox, 1);

    m_addTopic = new widgets::ChoiceBox(m_extras);
    m_addTopic->setAccessibleName(tr("Add a topic"));
    m_addTopic->setPlaceholderText(tr("Add a topic"));
    sending::limitWidth(m_addTopic);
    m_distinct = new QLineEdit(m_extras);
    m_distinct->setAccessibleName(tr("Leave out duplicates by"));
    m_distinct->setPlaceholderText(tr("Leave out duplicates…"));
    m_distinct->setToolTip(
        tr("Name a field, such as value.orderId. Of the messages with the same value in it, only the oldest is sent."));
    m_distinct->setMinimumWidth(m_distinct->fontMetrics().horizontalAdvance(m_distinct->placeholderText()) +
                                4 * theme::kGap);
    m_pill = new widgets::PillLabel({}, theme::Tone::Neutral, this);
    m_extras->setLayout(new widgets::FlowLayout(theme::kGap));
    m_extras->layout()->setContentsMargins({});
    m_pill->setMinimumHeight(theme::kFieldHeight);
    for (QWidget* each : std::initializer_list<QWidget*>{m_pill, m_rate, m_distinct, m_addTopic})
        m_extras->layout()->addWidget(each);

    m_noticeText = sending::wrappedLabel({}, m_notice, theme::Face::Text, theme::Ink::Primary);
    m_noticeAction = widgets::localAction(this, tr("Use the whole topic"), [this] {
        if (m_isStopped) {
            m_startProblem.clear();
            m_tools.start(m_cluster, [self = QPointer(this)](const QString& problem) {
                if (self)
                    self->m_startProblem = problem;
            });
        } else if (std::exchange(m_lostFilter, false)) {
            showNotice();
            emit edited();
        } else {
            replace(m_cluster, m_topics.value(0));
        }
    });
    auto* notice = sending::controlRow();
    m_notice->setLayout(notice);
    notice->addWidget(m_noticeText, 1);
    notice->addWidget((new widgets::Button(m_noticeAction, theme::ButtonKind::Normal, m_notice))->small());

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(theme::kGap);
    column->addLayout(first);
    column->addWidget(m_bar);
    column->addWidget(m_notice);
    column->addWidget(m_extras);
    setFocusProxy(m_topicBox);

    connect(m_clusterBox, &QComboBox::activated, this, [this] {
        if (const QString key = m_clusterBox->currentData().toString(); key != m_cluster)
            replace(key, {});
    });
    connect(m_topicBox, &QComboBox::activated, this, [this] {
        if (m_topicBox->currentText() != m_topics.value(0))
            replace(m_cluster, m_topicBox->currentText());
    });
    connect(m_addTopic, &QComboBox::activated, this, [this] {
        if (!m_topics.contains(m_addTopic->currentText()))
            m_topics << m_addTopic->currentText();
        showTopics();
        emit edited();
    });
    connect(m_distinct, &QLineEdit::textEdited, this, &CopySource::edited);
    connect(m_bar, &query::QueryBar::edited, this, [this] {
        m_lostFilter = m_lostFilter && m_bar->query().text.isEmpty();
        showNotice();
        emit edited();
    });
}

void CopySource::load(const CopyForm& form) {
    m_cluster = form.source;
    m_topics = form.query.topics;
    m_lostFilter = form.lostFilter;
    m_selectionName = form.selection;
    m_selection = m_tools.selections != nullptr ? m_tools.selections->find(m_selectionName) : std::nullopt;
    if (m_selection && m_selection->topic != m_topics.value(0))
        m_selection.reset();
    if (!m_selectionName.isEmpty())
        m_topics = m_topics.mid(0, 1);
    // Another source would discard the selection, which one arrow key must not do.
    m_clusterBox->setEnabled(!m_selection);
    m_topicBox->setEnabled(!m_selection);
    m_startProblem.clear();
    m_offered.reset();
    auto shown = form.query;
    shown.topics = m_topics.mid(0, 1);
    m_bar->setQuery(shown);
    m_distinct->setText(form.order.options.distinct);
    const QSignalBlocker quiet(m_rate);
    m_rate->setValue(static_cast<int>(std::min<qint64>(form.order.messagesPerSecond, m_rate->maximum())));
    showTopics();
    showNotice();
}

void CopySource::store(CopyForm& form) const {
    form.source = m_cluster;
    form.query = m_selectionName.isEmpty() ? m_bar->query() : query::Query();
    form.query.topics = m_topics;
    form.lostFilter = m_lostFilter;
    form.selection = m_selectionName;
    form.order.options.distinct = m_distinct->text().trimmed();
    form.order.messagesPerSecond = m_rate->value();
}

void CopySource::replace(const QString& cluster, const QString& topic) {
    CopyForm form{.source = cluster};
    form.order.messagesPerSecond = m_rate->value();
    form.query.kind = models::search::PatternKind::Condition;
    if (!topic.isEmpty())
        form.query.topics = {topic};
    m_connectRequested.clear();
    load(form);
    emit replaced();
}

void CopySource::showTopics() {
    for (auto* button : std::exchange(m_topicButtons, {})) {
        button->hide();
        button->deleteLater();
    }
    for (const auto& topic : m_topics.mid(1)) {
        auto* remove = widgets::localAction(m_extras, tr("Leave out %1").arg(topic), [this, topic] {
            m_topics.removeAll(topic);
            m_addTopic->setFocus();
            showTopics();
            emit edited();
        });
        remove->setIcon(theme::icon(QStringLiteral("close")));
        auto* button = (new widgets::Button(remove, topic, theme::ButtonKind::Normal, m_extras))->small();
        remove->setParent(button);
        m_extras->layout()->addWidget(button);
        m_topicButtons.append(button);
    }
    m_addTopic->setCurrentIndex(-1);
}

void CopySource::follow(bool isTarget) {
    const auto clusters = m_tools.clusters();
    m_clusterBox->setClusters(clusters, m_cluster);
    m_isStopped = std::ranges::any_of(
        clusters, [this](const sending::ClusterChoice& each) { return each.key == m_cluster && each.stopped; });
    const auto* session = m_tools.endpoint(m_cluster).session;
    if (session != nullptr && isVisible() && m_tools.connectTo &&
        std::exchange(m_connectRequested, m_cluster) != m_cluster)
        m_tools.connectTo(m_cluster);
    const auto topics = session != nullptr ? session->topics().data : nullptr;
    if (!topics || !m_offered || m_offered->rowOfName != topics->rowOfName) {
        QStringList names = topics ? topics->names(false) : QStringList();
        m_addTopic->setChoices(names);
        m_addTopic->setCurrentIndex(-1);
        if (!m_topics.isEmpty() && !names.contains(m_topics.first()))
            names.prepend(m_topics.first());
        m_topicBox->setChoices(names);
        m_topicBox->setCurrentIndex(static_cast<int>(names.indexOf(m_topics.value(0))));
    }
    m_offered = topics;
    const auto* topic = topics && m_topics.size() == 1 ? topics->find(m_topics.first()) : nullptr;
    m_bar->setPartitionCount(topic != nullptr ? static_cast<int>(topic->partitions.size()) : 0);
    const bool isProduction = session != nullptr && session->config().production && !isTarget;
    if (isProduction)
        m_pill->set(session->isReadOnly() ? tr("Production, stays locked") : tr("Production"), theme::Tone::Neutral);
    m_pill->setVisible(isProduction);
    m_addTopic->setVisible(m_selectionName.isEmpty() && (m_topics.size() > 1 || (!isTarget && !m_topics.isEmpty())));
    showNotice();
}

void CopySource::showNotice() {
    QString text, action = tr("Use the whole topic");
    if (m_isStopped) {
        text = m_startProblem.isEmpty() ? tr("%1 is stopped.").arg(m_clusterBox->currentText()) : m_startProblem;
        action = tr("Start");
    } else if (m_selection) {
        QList<int> partitions;
        for (const auto& range : std::as_const(m_selection->ranges))
            if (partitions.isEmpty() || partitions.last() != range.partition)
                partitions << range.partition;
        text = (partitions.size() == 1 ? tr("%1 from partition %2") : tr("%1 from partitions %2"))
                   .arg(m_selection->what, query::partitionsText(partitions));
    } else if (!m_selectionName.isEmpty()) {
        text = tr("This selection is no longer available. Select the messages again.");
    } else if (m_lostFilter) {
        text = tr("This copy had a condition or a selection that was not saved.");
        action = tr("Continue without it");
    }
    m_noticeText->setText(text);
    m_noticeAction->setText(action);
    m_notice->setVisible(!text.isEmpty());
    m_bar->setVisible(m_selectionName.isEmpty());
}

QString CopySource::problem() const {
    const sending::Endpoint from = m_tools.endpoint(m_cluster);
    if (from.session == nullptr)
        return tr("Choose the cluster to copy from.");
    if (m_isStopped)
        return tr("%1 is stopped.").arg(from.session->name());
    if (from.session->state() == SessionState::Failed || from.session->state() == SessionState::Stale)
        return tr("%1 cannot be reached. %2")
            .arg(from.session->name(), shell::failureSentence(from.session->stateError()));
    if (!from.isConnected())
        return (from.session->state() == SessionState::Idle ? tr("%1 is not connected.") : tr("Connecting to %1…"))
            .arg(from.session->name());
    if (from.masks != nullptr && !from.masks->isLoaded())
        return tr("Reading the masking rules of %1…").arg(from.session->name());
    if (m_topics.isEmpty())
        return tr("Choose the topic to copy.");
    if (m_lostFilter || (!m_selectionName.isEmpty() && !m_selection))
        return m_noticeText->text();
    if (const QString field = m_distinct->text().trimmed();
        !field.isEmpty() && !models::replay::parseDistinctField(field))
        return tr("To leave out duplicates, name one field, such as value.orderId, key or headers.id.");
    return m_selection ? QString() : m_bar->query().problem();
}

void CopySource::setFields(const QStringList& fields) {
    m_bar->field()->setNames(fields);
    delete m_distinct->completer();
    auto* completer = new QCompleter(fields, m_distinct);
    completer->setFilterMode(Qt::MatchContains);
    m_distinct->setCompleter(completer);
    connect(completer, qOverload<const QString&>(&QCompleter::activated), this, &CopySource::edited,
            Qt::QueuedConnection);
}

} // namespace ui::replay
