#include "ui/connect/offsets_view.h"

#include "models/base/flag_hints.h"
#include "models/changes/poller.h"
#include "models/connect/config_text.h"
#include "models/connect/connect_queries.h"
#include "models/topics/typed_number.h"
#include "ui/changes/change_form.h"
#include "ui/connect/connector_actions.h"
#include "ui/widgets/button.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"

#include <QBoxLayout>
#include <QDateTime>
#include <QJsonDocument>
#include <QLineEdit>
#include <QMenu>

namespace ui::connect {

using namespace models::connect;
using namespace Qt::StringLiterals;
using changes::ChangeForm;
using models::changes::Poller;

namespace {

models::PlainTable offsetTable(const QList<Offset>& offsets) {
    models::PlainTable table{
        {{u"partition"_s, OffsetsView::tr("Partition")}, {u"offset"_s, OffsetsView::tr("Offset")}}};
    for (const auto& one : offsets) {
        models::PlainCell offset{one.offsetText()};
        if (one.kafkaOffset() >= 0)
            offset.number = static_cast<double>(one.kafkaOffset());
        table.rows.append({one.partitionText(), {{one.partitionText()}, offset}});
    }
    return table;
}

} // namespace

OffsetsView::OffsetsView(shell::PageContext& context, changes::ChangeFlow* flow, QWidget* parent)
    : QWidget(parent)
    , m_flow(flow)
    , m_poller(new Poller(flow->service(), {}, {}, this, kNeedsConnect))
    , m_table(new widgets::PlainTableView(tr("Offsets"), offsetTable({}), {{u"partition"_s, 340}}, u"offset"_s, this))
    , m_note((new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary))->shrinkable())
    , m_edit(widgets::localAction(
          this, tr("Edit offsets…"),
          [this] { m_connector.type == ConnectorType::Sink ? editSinkOffset() : editSourceOffsets(); }))
    , m_reset(widgets::localAction(this, tr("Reset selected…"), [this] { resetSelected(); }))
    , m_resetAll(widgets::localAction(this, tr("Reset all…"), [this] {
        m_flow->start(AlterOffsets{.cluster = m_connector.cluster, .name = m_connector.name, .resetAll = true});
    })) {
    auto* bar = new QHBoxLayout;
    bar->setContentsMargins(theme::kPad, 0, theme::kGap, theme::kGap);
    bar->addWidget(m_note, 1);
    for (auto* action : {m_edit, m_reset, m_resetAll})
        bar->addWidget((new widgets::Button(
                            action, action == m_edit ? theme::ButtonKind::Normal : theme::ButtonKind::Danger, this))
                           ->small());
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_table, 1);
    layout->addLayout(bar);

    m_table->setRowMenu([this](QMenu* menu, const QString&) { menu->addActions({m_edit, m_reset}); });
    connect(m_table, &widgets::TableView::rowActivated, m_edit, &QAction::trigger);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &OffsetsView::updateActions);
    connect(m_poller, &Poller::answered, this, [this](const models::operations::Answer& answer) {
        m_offsets = std::any_cast<const QList<Offset>&>(answer.detail);
        m_answeredMs = QDateTime::currentMSecsSinceEpoch();
    });
    connect(m_poller, &Poller::finished, this, [this] {
        m_problem = m_poller->error() ? models::withoutFlagHints(m_poller->error()->why) : QString();
        showOffsets();
    });
    context.onTick(this, [this] {
        if (!m_connector.name.isEmpty())
            m_poller->poll();
    });
}

void OffsetsView::setConnector(const Connector& connector) {
    const bool isOther = connector.cluster != m_connector.cluster || connector.name != m_connector.name;
    m_connector = connector;
    if (!isOther)
        return;
    m_poller->setQuery(offsetsQuery(connector.cluster, connector.name));
    m_offsets.clear();
    m_answeredMs = 0;
    m_problem.clear();
    showOffsets();
}

void OffsetsView::refresh() {
    if (isVisible() && !m_connector.name.isEmpty())
        m_poller->refresh();
}

void OffsetsView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void OffsetsView::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_poller->release();
}

void OffsetsView::showOffsets() {
    m_table->setRows(offsetTable(m_offsets));
    m_table->setEmptyText(!m_problem.isEmpty() ? m_problem
                          : m_answeredMs == 0  ? tr("Loading offsets…")
                                               : tr("The connector has not committed any offsets."));
    const QString time = models::format::clock(m_answeredMs, false);
    m_note->setInk(m_problem.isEmpty() ? theme::Ink::Secondary : theme::Ink::Bad);
    m_note->setText(m_answeredMs == 0     ? QString()
                    : m_problem.isEmpty() ? tr("Committed offsets as of %1").arg(time)
                                          : tr("Not updated since %1: %2").arg(time, m_problem));
    updateActions();
}

void OffsetsView::updateActions() {
    m_edit->setEnabled(m_answeredMs > 0);
    m_reset->setEnabled(m_table->selectionModel()->hasSelection());
    m_resetAll->setEnabled(!m_offsets.isEmpty());
}

QList<Offset> OffsetsView::selected() const {
    const QStringList keyList = m_table->selectedKeys();
    const QSet<QString> keys(keyList.begin(), keyList.end());
    auto chosen = m_offsets;
    chosen.removeIf([&keys](const Offset& one) { return !keys.contains(one.partitionText()); });
    return chosen;
}

void OffsetsView::resetSelected() {
    auto chosen = selected();
    for (auto& one : chosen)
        one.offset.reset();
    if (!chosen.isEmpty())
        m_flow->start(AlterOffsets{m_connector.cluster, m_connector.name, chosen});
}

void OffsetsView::editSinkOffset() {
    const auto chosen = selected() + m_offsets;
    const auto first = chosen.value(0, Offset::ofSink(m_connector.configuredTopics().value(0), 0, 0));
    auto* form = new ChangeForm(tr("Edit an offset of %1").arg(m_connector.name),
                                tr("The sink continues with the message at this offset."), m_flow, this);
    const auto* topic = form->addLine(tr("Topic"), {}, first.topic());
    const auto* partition = form->addLine(tr("Partition"), {}, QString::number(first.kafkaPartition()));
    auto* offset = form->addLine(tr("Offset"), {}, QString::number(first.kafkaOffset()));
    form->ask(
        [topic, partition, offset, cluster = m_connector.cluster, name = m_connector.name]() -> ChangeForm::Outcome {
            bool isPartition = false;
            const int number = partition->text().trimmed().toInt(&isPartition);
            const auto typed = models::topics::typedNumber(offset->text(), QLocale());
            const qint64 position = typed ? typed->times(1).value_or(-1) : -1;
            if (topic->text().trimmed().isEmpty())
                return ChangeForm::wrong(tr("Enter the topic."));
            if (!isPartition || number < 0 || position < 0)
                return ChangeForm::wrong(tr("Enter the partition and the offset as whole numbers, from 0 up."));
            return models::operations::Change(
                AlterOffsets{cluster, name, {Offset::ofSink(topic->text().trimmed(), number, position)}});
        });
    offset->setFocus();
    offset->selectAll();
}

void OffsetsView::editSourceOffsets() {
    auto* form = new ChangeForm(
        tr("Edit the offsets of %1").arg(m_connector.name),
        tr("Only the entries that you change are sent. An offset of null resets its partition."), m_flow, this);
    const auto shown = selected().isEmpty() ? m_offsets : selected();
    auto* text = new widgets::CodeEditor(widgets::Syntax::Json, form);
    text->setAccessibleName(tr("Offsets as JSON"));
    text->setText(QString::fromUtf8(QJsonDocument(offsetsJson(shown)).toJson()));
    form->body()->addWidget(text, 1);
    form->setPanelSize({720, 560});
    form->ask([text, shown, cluster = m_connector.cluster, name = m_connector.name]() -> ChangeForm::Outcome {
        auto edited = TRY(parseOffsets(text->text()));
        edited.removeIf([&shown](const Offset& one) { return shown.contains(one); });
        if (edited.isEmpty())
            return ChangeForm::wrong(tr("No offset was changed."));
        return models::operations::Change(AlterOffsets{cluster, name, edited});
    });
}

} // namespace ui::connect
