#include "ui/compose/key_past_card.h"

#include "models/base/time_zone.h"
#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"
#include "ui/compose/fitted_table.h"
#include "ui/compose/key_watch.h"

using namespace Qt::StringLiterals;

namespace ui::compose {

using models::CellState;
using models::compose::KeyPast;
using models::compose::ShownValue;

namespace {

const QString kDraftRowKey = u"draft"_s;

QString pastTimeText(qint64 ms) {
    if (ms < 0)
        return {};
    const QDateTime time = models::zone::at(ms);
    return time.date() == models::zone::today() ? KeyPastCard::tr("today %1").arg(time.toString(u"HH:mm"))
                                                : models::format::dayAndClock(ms, false);
}

/// One cell for each of the fields, or one for the whole value if there are none.
QList<models::PlainCell> valueCells(const ShownValue& value, bool isTombstone, const QStringList& fields) {
    QList<models::PlainCell> cells(std::max<qsizetype>(1, fields.size()));
    if (isTombstone)
        cells.first() = models::stateCell(KeyPastCard::tr("tombstone"), CellState::Quiet);
    else if (fields.isEmpty() || value.fields.isEmpty())
        cells.first().text = value.text;
    for (qsizetype i = 0; i < fields.size() && !isTombstone; ++i)
        if (const auto* cell = value.find(fields[i]))
            cells[i] = models::stateCell(cell->text, cell->isWrong ? CellState::Error : CellState::Normal);
    return cells;
}

} // namespace

KeyPastCard::KeyPastCard(Composer* composer, KeyWatch* keyWatch, QWidget* parent)
    : SideCard(tr("This key so far"), parent)
    , m_composer(composer)
    , m_keyWatch(keyWatch)
    , m_edit(widgets::localAction(this, tr("Edit the latest"),
                                  [this] {
                                      if (const auto latest = m_keyWatch->past().latest())
                                          emit editRequested(latest->partition, latest->offset);
                                  }))
    , m_lookFurther(widgets::localAction(this, tr("Look further"), [this] { m_keyWatch->lookFurther(); })) {
    m_edit->setToolTip(tr("Start from the value that the key has now"));
    m_lookFurther->setToolTip(tr("Read up to 512 MB of the topic, for at most 15 seconds"));
    for (auto* action : {m_edit, m_lookFurther})
        head()->addWidget((new widgets::Button(action, theme::ButtonKind::Quiet, this))->small());
    m_table = new FittedTable(tr("Values of this key"), this);
    m_table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_table->setMinimumHeight(3 * theme::of(this).rowHeight());
    m_table->setRowStyle([this](const models::PlainRow& row, int column, widgets::CellStyle& look) {
        if (row.key == kDraftRowKey && column == 1) {
            look.ink = theme::Ink::Accent;
        } else if (row.key != kDraftRowKey && isDeleting() &&
                   m_keyWatch->route().partitions.contains(row.key.section(u'/', 0, 0).toInt())) {
            look.struck = true;
            look.ink = theme::Ink::Secondary;
        }
    });
    fill(m_table);
    m_foot = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary);
    m_foot->setWordWrap(true);
    auto* foot = fieldRow();
    foot->setContentsMargins(kFormMargin, 0, kFormMargin, 6);
    foot->addWidget(m_foot);
    body()->addLayout(foot);

    connect(m_table, &FittedTable::rowOpened, this, [this](const QString& key) {
        if (key != kDraftRowKey)
            emit messageChosen(m_composer->draft().topic, key.section(u'/', 0, 0).toInt(),
                               key.section(u'/', 1).toLongLong());
    });
    connect(keyWatch, &KeyWatch::changed, this, [this] { refresh(); });
    refresh();
}

bool KeyPastCard::isDeleting() const {
    const auto destination = m_composer->destination();
    return m_composer->draft().value.format == PartFormat::Null && destination && destination->profile.isCompacted();
}

models::PlainTable KeyPastCard::table() const {
    const auto& past = m_keyWatch->past();
    const auto& next = m_composer->next();
    const auto& route = m_keyWatch->route();
    const QList<int> partitions = past.history.valueCounts.keys();
    const bool showsPartitions = !partitions.isEmpty() && partitions != route.partitions;
    const QStringList fields = models::compose::tellingFields(past, next, showsPartitions ? 1 : 2);
    models::PlainTable table{{{u"offset"_s, tr("Offset"), true}, {u"time"_s, tr("Time")}}};
    if (showsPartitions)
        table.columns.append({u"partition"_s, tr("Partition"), true});
    for (const QString& field : fields)
        table.columns.append(
            {kDataColumn + field, field.size() > 14 ? QString(field.left(13) + u'\u2026') : field, false, field});
    if (fields.isEmpty())
        table.columns.append({kDataColumn, tr("Value")});
    if (past.messages.isEmpty())
        return table;

    models::PlainRow draft{kDraftRowKey, {models::stateCell(tr("next"), CellState::Quiet), {tr("this draft")}}};
    if (showsPartitions)
        draft.cells.append({route.partitions.size() == 1 ? QString::number(route.partitions.first()) : QString()});
    draft.cells += valueCells(next.value, m_composer->draft().value.format == PartFormat::Null, fields);
    table.rows.append(draft);
    for (const auto& message : past.messages) {
        models::PlainRow row{u"%1/%2"_s.arg(message.partition).arg(message.offset),
                             {models::countCell(message.offset), {pastTimeText(message.timestampMs)}}};
        if (showsPartitions)
            row.cells.append(models::idCell(message.partition));
        row.cells += valueCells(message.value, message.isTombstone, fields);
        table.rows.append(row);
    }
    return table;
}

QString KeyPastCard::emptyText() const {
    const auto& past = m_keyWatch->past();
    if (m_composer->draft().key.format == PartFormat::Null)
        return tr("Type a key to see what it has held.");
    if (m_keyWatch->skipsKey())
        return tr("Samsa does not look for generated keys.");
    if (past.history.isKeyMasked)
        return tr("The key is masked, so its values are not listed.");
    const auto destination = m_composer->destination();
    const bool mayHaveKeySchema =
        destination && (!destination->profile.key.subject.isEmpty() || destination->profile.registryError);
    if (past.isComplete() && mayHaveKeySchema && m_composer->draft().key.format == PartFormat::Text)
        return tr("No message has this key as plain text. It may be stored with a schema.");
    if (past.isComplete())
        return tr("The topic has no message with this key.");
    if (past.state == KeyPast::State::Reading)
        return tr("Reading the topic\u2026");
    return past.state == KeyPast::State::Read ? tr("None was found, but there may be some.") : tr("Not known yet.");
}

QString KeyPastCard::footText() const {
    const auto& past = m_keyWatch->past();
    if (past.state != KeyPast::State::Read)
        return {};
    QStringList sentences;
    if (std::ranges::any_of(past.messages, &models::compose::PastMessage::isMasked))
        sentences << tr("Masked fields show substitutes.");
    if (!past.isComplete()) {
        sentences << tr("Newer values may be missing. Samsa could not read all of the topic: %1").arg(past.history.gap);
        return sentences.join(u' ');
    }
    if (!past.messages.isEmpty() && past.history.messageCount > past.messages.size())
        sentences << tr("These are the newest %1.").arg(past.messages.size());
    if (past.valueCount > 0 && isDeleting() && m_keyWatch->route().otherPartitions.isEmpty())
        sentences << tr("Compaction will remove these values.");
    return sentences.join(u' ');
}

void KeyPastCard::refresh() {
    const auto& past = m_keyWatch->past();
    setSummary(past.countText());
    m_edit->setVisible(past.latest().has_value());
    m_lookFurther->setVisible(m_keyWatch->canLookFurther());
    const auto values = table();
    m_table->showTable(values, values.columns.last().id, {u"time"_s});
    m_table->setEmptyText(emptyText());
    if (!values.rows.isEmpty() && !m_table->hasFocus() && m_table->currentKey() != kDraftRowKey)
        m_table->selectKey(kDraftRowKey);
    setToolTip(past.state == KeyPast::State::Read
                   ? tr("Read at %1").arg(models::zone::at(m_keyWatch->readMs()).toString(u"HH:mm"))
                   : QString());
    m_foot->setText(footText());
    m_foot->setInk(past.isComplete() ? theme::Ink::Secondary : theme::Ink::Warn);
    m_foot->setVisible(!m_foot->text().isEmpty());
}

} // namespace ui::compose
