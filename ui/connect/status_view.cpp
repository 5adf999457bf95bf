#include "ui/connect/status_view.h"

#include "models/base/flag_hints.h"
#include "models/changes/poller.h"
#include "models/session/cluster_session.h"
#include "ui/charts/time_chart.h"
#include "ui/connect/connector_actions.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"
#include "ui/widgets/plain_table_view.h"

#include <QDateTime>
#include <QFormLayout>
#include <QMenu>
#include <QScrollArea>

namespace ui::connect {

using namespace models::connect;
using namespace Qt::StringLiterals;
using models::PlainCell;
using models::changes::Poller;
using theme::ButtonKind;

namespace {

constexpr int kSettingsFromWidth = 1000;
constexpr int kChartFromHeight = 230;
constexpr int kSettingTextMax = 200;

const models::session::Group* groupOf(const models::session::ClusterSession& session, const Connector& connector) {
    return session.groups() ? session.groups()->find(connector.group()) : nullptr;
}

models::PlainTable taskTable() {
    return {{{u"task"_s, StatusView::tr("Task")},
             {u"state"_s, StatusView::tr("State")},
             {u"lag"_s, StatusView::tr("Lag"), true},
             {u"worker"_s, StatusView::tr("Worker")}}};
}

/// A task's consumer has a client ID that ends in the task's number. A failed task has no consumer.
PlainCell lagOfTask(const models::session::Group* group, const Connector& connector, int task) {
    models::FigureSum sum;
    bool hasPartition = false;
    const QString clientId = u"connector-consumer-%1-%2"_s.arg(connector.name, QString::number(task));
    for (const auto& partition : group != nullptr ? group->partitions : QList<models::session::GroupPartition>()) {
        if (partition.clientId != clientId && connector.tasks.size() != 1)
            continue;
        sum.add(partition.lagFigure());
        hasPartition = true;
    }
    const auto lag = hasPartition ? sum.total() : models::Figure();
    return models::doubtedCell(lag, models::format::count(lag.value));
}

QScrollArea* scrolling(QWidget* content, QWidget* parent) {
    auto* area = new QScrollArea(parent);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setWidgetResizable(true);
    area->setWidget(content);
    area->viewport()->setAutoFillBackground(false);
    content->setAutoFillBackground(false);
    return area;
}

void setOrHide(widgets::PlainLabel* label, const QString& text) {
    label->setText(text);
    label->setVisible(!text.isEmpty());
}

QString stateSentence(const Connector& connector) {
    switch (connector.state) {
    case State::Running:
        return StatusView::tr("All of its tasks are running.");
    case State::Paused:
    case State::Stopped:
        return StatusView::tr("It moves no data until you resume it.");
    case State::Unassigned:
        return StatusView::tr(
            "The connector or one of its tasks has no worker. If this continues, a worker may have left.");
    case State::NoTasks:
        return StatusView::tr("It moves no data. Its settings may match nothing; see the worker's log.");
    case State::Starting:
    case State::Restarting:
        return StatusView::tr("Its tasks are not all running yet.");
    default:
        return StatusView::tr("The worker reports a state that Samsa does not know.");
    }
}

} // namespace

PlainCell lagCellOf(const models::session::ClusterSession& session, const Connector& connector) {
    if (connector.type != ConnectorType::Sink)
        return {{}, -1};
    const auto* group = groupOf(session, connector);
    const auto lag = group != nullptr ? group->lagFigure() : models::Figure();
    return models::doubtedCell(lag, models::format::count(lag.value));
}

StatusView::StatusView(shell::PageContext& context, models::session::ClusterSession* session, changes::ChangeFlow* flow,
                       QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_session(session)
    , m_flow(flow)
    , m_diagnoser(new Poller(flow->service(), {}, {}, this, kNeedsConnect)) {
    auto* columns = new QHBoxLayout(this);
    columns->setContentsMargins(0, 0, theme::kGap, theme::kGap);
    columns->setSpacing(theme::kPad);
    columns->addWidget(makeTasks(), 4);
    columns->addWidget(makeExplanation(), 5);
    columns->addWidget(makeSettings(), 3);
    for (int i = 0; i < columns->count(); ++i)
        columns->itemAt(i)->widget()->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);

    connect(m_diagnoser, &Poller::answered, this, [this](const models::operations::Answer& answer) {
        m_diagnosis = std::any_cast<const Diagnosis&>(answer.detail);
        m_suspects->clear();
        for (const auto& one : std::as_const(m_diagnosis->suspects))
            m_suspects->addItem(tr("%1, partition %2, offset %3: %4")
                                    .arg(one.topic, QString::number(one.partition), models::format::count(one.offset),
                                         titleOf(one.confidence)));
    });
    connect(m_diagnoser, &Poller::finished, this, [this] {
        m_diagnosisProblem = m_diagnoser->error() ? models::withoutFlagHints(m_diagnoser->error()->why) : QString();
        explain();
    });
    // The messages can be examined only while Kafka answers.
    connect(session, &models::session::ClusterSession::stateChanged, this, &StatusView::forgetDiagnosis);
}

QWidget* StatusView::makeTasks() {
    auto* column = new QWidget(this);
    auto* layout = new QVBoxLayout(column);
    layout->setContentsMargins({});
    m_tasks = new widgets::PlainTableView(tr("Tasks"), taskTable(),
                                          {{u"task"_s, 90}, {u"state"_s, 96}, {u"lag"_s, 80}, {u"worker"_s, 110}},
                                          u"worker"_s, column);
    m_tasks->setSelectionMode(QAbstractItemView::SingleSelection);
    m_tasks->setRowMenu([this](QMenu* menu, const QString& key) {
        const auto& connector = m_details.connector;
        if (key.toInt() < 0)
            return;
        const RestartConnector restart{connector.cluster, connector.name, false, key.toInt()};
        const bool isCloud = connectClusterNamed(*m_flow->service(), connector.cluster).isCloud;
        menu->addAction(isCloud ? tr("Confluent Cloud cannot restart one task") : tr("Restart task %1").arg(key), this,
                        [this, restart] { m_flow->start(restart); })
            ->setEnabled(!isCloud);
    });
    connect(m_tasks, &widgets::TableView::currentKeyChanged, this, &StatusView::explain);
    auto* axis = new charts::TimeAxis(this);
    m_lag = new charts::TimeChart(tr("Lag"), charts::Unit::Messages, m_session->metrics(), axis, column);
    m_lag->setEmptyText(tr("No lag has been measured yet"));
    m_context.onTick(m_lag, [this, axis] {
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        const qint64 since = m_session->metrics()->shownSinceMs(now, charts::TimeAxis::kSpanAtFirstMs);
        axis->setDataStart(since > 0 ? since : now);
        axis->tick(now);
    });
    m_lag->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    m_tasks->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    layout->addWidget(m_tasks, 1);
    auto* legend = new QHBoxLayout;
    legend->setContentsMargins(theme::kGap, 0, 0, 0);
    legend->addWidget(m_lag->legend());
    legend->addStretch(1);
    layout->addWidget(m_lag, 1);
    layout->addLayout(legend);
    return column;
}

QWidget* StatusView::makeExplanation() {
    auto* column = new QWidget(this);
    auto* texts = new QWidget(column);
    auto* textLayout = new QVBoxLayout(texts);
    textLayout->setContentsMargins(0, theme::kGap, 0, 0);
    const auto addText = [&](theme::Face face, theme::Ink ink) {
        auto* label = new widgets::PlainLabel({}, texts, face, ink);
        label->setWordWrap(true);
        textLayout->addWidget(label);
        return label;
    };
    m_heading = addText(theme::Face::Strong, theme::Ink::Primary);
    m_cause = addText(theme::Face::Mono, theme::Ink::Bad);
    m_summary = addText(theme::Face::Text, theme::Ink::Primary);
    m_warnings = addText(theme::Face::Text, theme::Ink::Warn);
    textLayout->addStretch(1);

    m_suspects = new QComboBox(column);
    m_suspects->setAccessibleName(tr("Messages that may be the cause"));
    m_suspects->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    connect(m_suspects, &QComboBox::activated, this, &StatusView::explain);
    auto* buttons = new widgets::FlowLayout(theme::kGap);
    const auto addButton = [&](const QString& text, ButtonKind kind, void (StatusView::*run)()) {
        auto* button = new widgets::Button(widgets::localAction(this, text, std::bind_front(run, this)), kind, column);
        buttons->addWidget(button->small());
        return button;
    };
    m_showMessage = addButton(tr("Show the message"), ButtonKind::Normal, &StatusView::showMessage);
    m_skip = addButton(tr("Skip it…"), ButtonKind::Normal, &StatusView::skipMessage);
    m_trace = addButton(tr("Stack trace"), ButtonKind::Quiet, &StatusView::showTrace);
    m_deadLetters = addButton(tr("Dead letters"), ButtonKind::Quiet, &StatusView::openDeadLetters);

    auto* layout = new QVBoxLayout(column);
    layout->setContentsMargins({});
    layout->addWidget(scrolling(texts, column), 1);
    layout->addWidget(m_suspects);
    layout->addLayout(buttons);
    return column;
}

QWidget* StatusView::makeSettings() {
    auto* content = new QWidget(this);
    auto* layout = new QVBoxLayout(content);
    layout->setContentsMargins(0, theme::kGap, 0, 0);
    layout->addWidget(new widgets::PlainLabel(tr("Main settings"), content, theme::Face::Strong));
    m_settingsForm = widgets::formLayout();
    m_settingsForm->setVerticalSpacing(6);
    layout->addLayout(m_settingsForm);
    layout->addStretch(1);
    m_settings = scrolling(content, this);
    return m_settings;
}

void StatusView::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fit();
}

void StatusView::fit() {
    m_settings->setVisible(width() >= kSettingsFromWidth);
    const bool showsLag = height() >= kChartFromHeight && m_details.connector.type == ConnectorType::Sink;
    m_lag->setVisible(showsLag);
    m_lag->legend()->setVisible(showsLag);
}

void StatusView::showDetails(const ConnectorDetails& details, bool isDescribed) {
    const auto& connector = details.connector;
    if (connector.cluster != m_details.connector.cluster || connector.name != m_details.connector.name)
        forgetDiagnosis();
    m_details = details;
    m_isDescribed = isDescribed;
    const QList<charts::ChartLine> lines{
        {tr("Lag"), {models::series::Quantity::Lag, models::series::Scope::Group, connector.group()}}};
    if (m_lag->lines() != lines)
        m_lag->setLines(lines);
    fit();
    diagnose();
    showTasks();
    showSettings();
    explain();
}

void StatusView::forgetDiagnosis() {
    m_diagnoser->release();
    m_diagnosed.clear();
    m_diagnosis.reset();
    m_diagnosisProblem.clear();
}

void StatusView::diagnose() {
    const auto& connector = m_details.connector;
    if (!ConnectorActions::hasFailure(connector))
        return forgetDiagnosis();
    QStringList failure{connector.trace};
    for (const auto& task : connector.tasks)
        failure.append(task.trace);
    if (!m_isDescribed || (failure == m_diagnosed && m_diagnosisProblem.isEmpty()))
        return;
    forgetDiagnosis();
    m_diagnosed = failure;
    m_diagnoser->setQuery(diagnoseQuery(connector.cluster, connector.name));
    m_diagnoser->poll();
}

void StatusView::showTasks() {
    const auto& connector = m_details.connector;
    const auto stateOf = [](State state) { return models::stateCell(titleOf(state), cellStateOf(state)); };
    const auto* group = groupOf(*m_session, connector);
    auto table = taskTable();
    table.rows.append(
        {u"-1"_s,
         {{tr("Connector"), -1}, stateOf(connector.ownState), lagCellOf(*m_session, connector), {connector.worker}}});
    for (const auto& task : connector.tasks)
        table.rows.append(
            {QString::number(task.id),
             {{tr("Task %1").arg(task.id), task.id},
              stateOf(task.state),
              connector.type == ConnectorType::Sink ? lagOfTask(group, connector, task.id) : PlainCell{{}, -1},
              {task.worker}}});
    m_tasks->setRows(table);
}

void StatusView::showSettings() {
    const auto& connector = m_details.connector;
    QList<std::pair<QString, QString>> shown{{tr("Connect cluster"), connector.cluster},
                                             {tr("Plugin"), shortClassName(connector.connectorClass)}};
    if (m_isDescribed) {
        const auto& config = connector.config;
        const auto& topics = m_details.topics;
        // A setting that the connector leaves to its default has no row.
        shown += {{tr("Topics"), topics.topics.mid(0, 20).join(u", "_s)},
                  {tr("Topic pattern"), topics.regex},
                  {tr("Value converter"), shortClassName(config.value(u"value.converter"_s))},
                  {tr("Transforms"), config.value(u"transforms"_s)},
                  {tr("Maximum tasks"), config.value(u"tasks.max"_s)},
                  {tr("Error tolerance"), config.value(u"errors.tolerance"_s)},
                  {tr("Dead letter queue"), topics.deadLetterTopic}};
    }
    shown.removeIf([](const auto& row) { return row.second.isEmpty(); });
    if (std::exchange(m_shownSettings, shown) == shown)
        return;
    while (m_settingsForm->rowCount() > 0)
        m_settingsForm->removeRow(0);
    for (const auto& [name, value] : std::as_const(shown))
        m_settingsForm->addRow(new widgets::PlainLabel(name, m_settings, theme::Face::Text, theme::Ink::Secondary),
                               (new widgets::PlainLabel(value.left(kSettingTextMax), m_settings))->shrinkable());
}

std::pair<int, QString> StatusView::shownFailure() const {
    const auto& connector = m_details.connector;
    for (const auto& task : connector.tasks)
        if (task.state == State::Failed && QString::number(task.id) == m_tasks->currentKey())
            return {task.id, task.trace};
    const auto first = std::ranges::find(connector.tasks, State::Failed, &Task::state);
    if (connector.ownState == State::Failed || first == connector.tasks.end())
        return {-1, connector.trace};
    return {first->id, first->trace};
}

std::optional<Suspect> StatusView::suspect() const {
    if (!m_diagnosis || m_diagnosis->suspects.isEmpty() || shownFailure().first != m_diagnosis->task)
        return std::nullopt;
    return m_diagnosis->suspects.value(m_suspects->currentIndex());
}

void StatusView::explain() {
    const auto& connector = m_details.connector;
    const bool hasFailed = ConnectorActions::hasFailure(connector);
    const auto [task, trace] = shownFailure();
    if (hasFailed) {
        explainFailure(trace, task);
    } else {
        m_heading->setText(titleOf(connector.state));
        setOrHide(m_cause, {});
        setOrHide(m_summary, stateSentence(connector));
    }
    setOrHide(m_warnings, (m_details.warnings + (m_diagnosis ? m_diagnosis->notes : QStringList())).join(u' '));
    const bool hasSuspect = suspect().has_value();
    m_suspects->setVisible(hasSuspect && m_suspects->count() > 1);
    m_showMessage->setVisible(hasSuspect);
    m_skip->setVisible(hasSuspect);
    m_trace->setVisible(hasFailed && !trace.isEmpty());
    m_deadLetters->action()->setText(connector.deadLetterTopic().isEmpty() ? tr("Set a dead letter queue…")
                                                                           : tr("Dead letters"));
    m_deadLetters->setVisible(connector.type == ConnectorType::Sink &&
                              (hasFailed || !connector.deadLetterTopic().isEmpty()));
}

void StatusView::explainFailure(const QString& trace, int task) {
    m_heading->setText(task < 0 ? tr("Why the connector failed") : tr("Why task %1 failed").arg(task));
    setOrHide(m_cause, causeOf(trace));
    QStringList sentences;
    if (!m_diagnosisProblem.isEmpty())
        sentences.append(tr("The failure could not be examined: %1").arg(m_diagnosisProblem));
    else if (!m_diagnosis)
        sentences.append(tr("Examining the failure…"));
    else if (m_diagnosis->task != task)
        sentences.append(tr("Samsa examines only the first failure of a connector."));
    else
        sentences << m_diagnosis->summary << m_diagnosis->advice;
    if (const auto chosen = suspect(); chosen && m_suspects->currentIndex() > 0)
        sentences.append(tr("About the selected message: %1").arg(chosen->reason));
    setOrHide(m_summary, sentences.join(u' '));
}

void StatusView::showMessage() {
    if (const auto chosen = suspect())
        m_context.go(
            {m_session->key(),
             u"messages"_s,
             chosen->topic,
             {{u"partition"_s, QString::number(chosen->partition)}, {u"offset"_s, QString::number(chosen->offset)}}});
}

void StatusView::skipMessage() {
    const auto chosen = suspect();
    const auto connector = m_details.connector;
    if (!chosen)
        return;
    if (chosen->earlierCount <= 0)
        return m_flow->start(skipOf(connector, *chosen));
    auto* dialog = new widgets::Dialog(
        tr("Earlier messages are not committed"),
        tr("The sink has not committed %n message(s) before this one. A skip would pass over them too, and they may "
           "not have been delivered.",
           nullptr, widgets::many(chosen->earlierCount)),
        this);
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater);
    auto* advice = new widgets::PlainLabel(tr("To deliver them first, let the sink take one message at a time. When it "
                                              "fails again, skip this message and undo that edit in History."),
                                           dialog);
    advice->setWordWrap(true);
    dialog->body()->addWidget(advice);
    const auto choose = [this, dialog](const models::operations::Change& change) {
        return [flow = QPointer(m_flow), dialog, change] {
            if (flow)
                flow->startFrom(dialog, change);
        };
    };
    dialog->addChoice(tr("Cancel"), ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    dialog->addChoice(tr("Skip them all…"), ButtonKind::Danger, choose(skipOf(connector, *chosen, true)));
    dialog->addChoice(tr("Deliver them first…"), ButtonKind::Primary, choose(oneAtATime(connector)));
    dialog->open();
}

void StatusView::showTrace() {
    const auto [task, trace] = shownFailure();
    auto* dialog =
        new widgets::Dialog(task < 0 ? tr("Stack trace of the connector") : tr("Stack trace of task %1").arg(task),
                            m_details.connector.name, this);
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater);
    auto* text = new widgets::CodeEditor(widgets::Syntax::Plain, dialog);
    text->setAccessibleName(tr("Stack trace"));
    text->setText(trace);
    text->setReadOnly(true);
    dialog->body()->addWidget(text, 1);
    dialog->setPanelSize({1000, 640});
    dialog->addChoice(tr("Copy"), ButtonKind::Quiet,
                      [this, text] { m_context.copy(text->text(), tr("the stack trace")); });
    dialog->addChoice(tr("Close"), ButtonKind::Primary, [dialog] { dialog->dismiss(); });
    dialog->open();
}

void StatusView::openDeadLetters() {
    const auto& connector = m_details.connector;
    if (const QString topic = connector.deadLetterTopic(); !topic.isEmpty())
        return m_context.go({m_session->key(), u"deadletters"_s, topic, {}});
    auto place = editorPlace(m_session->key(), connector);
    place.view.insert(u"add"_s, u"dead-letters"_s);
    m_context.go(place);
}

} // namespace ui::connect
