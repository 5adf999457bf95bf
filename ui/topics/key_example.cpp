#include "ui/topics/key_example.h"

#include "models/base/task.h"
#include "models/masking/masker.h"
#include "models/messages/record_cells.h"
#include "models/serdes/decode.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"
#include "ui/widgets/table_view.h"

#include <QBoxLayout>
#include <QEvent>
#include <QHeaderView>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::compaction::KeyHistory;
using models::messages::RecordCells;

namespace {

constexpr int kExampleFieldsMax = 3, kExampleCharactersMax = 200;

struct ExampleText {
    QString key;
    models::PlainTable table;
};

QString exampleCell(RecordCells& message, const QStringList& path) {
    const auto cell = message.at({.path = path});
    return cell.kind == models::messages::Cell::Kind::Null
               ? u"null"_s
               : models::serdes::safeText(cell.text.left(kExampleCharactersMax));
}

/// A few fields that differ between the values, or else the whole value.
QList<QStringList> changingFields(std::vector<RecordCells>& messages) {
    const auto withFields = std::ranges::find_if(messages, [](RecordCells& message) {
        return message.decoded(false) && message.decoded(false)->kind == models::serdes::JsonValue::Kind::Object;
    });
    QList<QStringList> paths;
    if (withFields != messages.end()) {
        for (const auto& member : withFields->decoded(false)->children) {
            const QStringList path{u"value"_s, QString::fromStdString(member.name)};
            const QString first = exampleCell(*withFields, path);
            const auto differs = [&](RecordCells& other) { return exampleCell(other, path) != first; };
            if (paths.size() < kExampleFieldsMax && !member.isGroup() && std::ranges::any_of(messages, differs))
                paths.append(path);
        }
    }
    return paths.isEmpty() ? QList<QStringList>{{u"value"_s}} : paths;
}

ExampleText exampleText(const KeyHistory& history, const KeyExample::Source& source,
                        const models::messages::ExportedTopic& topic) {
    models::masking::Masker masker(source.masks, topic.name, topic.decoders.key, topic.decoders.value);
    QList<models::client::Record> masked;
    for (const auto& record : history.records)
        masked.append(masker.maskOrWithhold(record));
    std::vector<RecordCells> messages;
    messages.reserve(static_cast<std::size_t>(masked.size()));
    for (const auto& record : std::as_const(masked))
        messages.emplace_back(record, topic);

    // A key is also masked if a masked field repeats it. A tombstone has no such field, and must not give the key away.
    ExampleText text{exampleCell(messages.front(), {u"key"_s}), {}};
    for (qsizetype i = 0; i < masked.size(); ++i)
        if (masked[i].key != history.records[i].key)
            text.key = exampleCell(messages[static_cast<std::size_t>(i)], {u"key"_s});

    const auto fields = changingFields(messages);
    auto& [columns, rows] = text.table;
    columns = {{u"offset"_s, KeyExample::tr("Offset"), true}, {u"time"_s, KeyExample::tr("Time")}};
    for (const auto& path : fields)
        columns.append({u"field%1"_s.arg(columns.size() - 1),
                        path.size() > 1 ? models::serdes::safeText(path.last().left(20)) : KeyExample::tr("Value")});
    columns.append({u"fate"_s, KeyExample::tr("Result")});
    for (qsizetype i = 0; i < masked.size(); ++i) {
        const auto& record = history.records[i];
        models::PlainRow row{
            QString::number(record.offset),
            {models::countCell(record.offset),
             {record.timestampMs < 0 ? QString() : models::format::dayAndClock(record.timestampMs, false),
              static_cast<double>(record.timestampMs)}}};
        for (const auto& path : fields)
            row.cells.append({record.value             ? exampleCell(messages[static_cast<std::size_t>(i)], path)
                              : path == fields.first() ? KeyExample::tr("tombstone")
                                                       : QString()});
        row.cells.append({i + 1 < masked.size()                ? KeyExample::tr("removed")
                          : source.latestStays && record.value ? KeyExample::tr("stays")
                                                               : KeyExample::tr("latest")});
        rows.append(row);
    }
    rows.last().key = u"latest"_s;
    if (const qint64 more = history.count - masked.size(); more > 0) {
        models::PlainRow row{u"more"_s, QList<models::PlainCell>(columns.size())};
        row.cells.first().number = static_cast<double>(masked[KeyHistory::kOldest].offset) - 0.5;
        row.cells[2].text = KeyExample::tr("%1 more").arg(models::format::count(more));
        row.cells.last().text = KeyExample::tr("removed");
        rows.insert(KeyHistory::kOldest, row);
    }
    return text;
}

/// Each column is as wide as its texts, but a long value must leave room for the offset and the result.
QHash<QString, int> exampleWidths(const models::PlainTable& table, const QFont& font) {
    constexpr int kPadding = 22, kLeast = 70, kFieldMost = 100;
    QHash<QString, int> widths;
    for (qsizetype i = 0; i < table.columns.size(); ++i) {
        int width = theme::textWidth(font, table.columns[i].title);
        for (const auto& row : table.rows)
            width = std::max(width, theme::textWidth(font, row.cells[i].text));
        width = std::max(width + kPadding, kLeast);
        const QString& id = table.columns[i].id;
        widths.insert(id, id.startsWith(u"field") ? std::min(width, kFieldMost) : width);
    }
    return widths;
}

widgets::CellStyle exampleStyle(const QModelIndex& index) {
    const QString row = index.data(models::KeyRole).toString();
    const bool isFate = index.column() + 1 == index.model()->columnCount();
    if (row == u"latest")
        return {isFate ? theme::Ink::Accent : theme::Ink::Primary, isFate ? theme::Face::Strong : theme::Face::Text};
    return {.ink = theme::Ink::Secondary, .struck = !isFate && row != u"more"};
}

} // namespace

KeyExample::KeyExample(std::function<models::messages::Decoders()> decoders, QWidget* parent)
    : QWidget(parent)
    , m_decoders(std::move(decoders))
    , m_key((new widgets::PlainLabel({}, this, theme::Face::Mono))->shrinkable())
    , m_note(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary)) {
    auto* another = widgets::localAction(this, tr("Another key"), [this] {
        ++m_index;
        load();
    });
    m_another = (new widgets::Button(another, theme::ButtonKind::Quiet, this))->small();
    m_table = new widgets::TableView(this);
    m_table->setAccessibleName(tr("Values of one key"));
    m_table->setCellStyle(exampleStyle);
    auto* head = new QHBoxLayout;
    head->setSpacing(theme::kGap);
    auto* title = new widgets::PlainLabel(tr("One key"), this, theme::Face::Strong);
    title->setElide(Qt::ElideNone);
    m_note->setWordWrap(true);
    head->addWidget(title);
    head->addWidget(m_key, 1);
    head->addWidget(m_another);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 4, 0, 0);
    column->setSpacing(0);
    column->addLayout(head);
    column->addWidget(m_note);
    column->addWidget(m_table);
    hide();
}

void KeyExample::setSource(const Source& source) {
    if (source == m_source)
        return;
    if (source.masks != m_source.masks || !source.survey) // What is shown may no longer be allowed.
        hide();
    m_source = source;
    load();
}

void KeyExample::load() {
    const quint64 number = ++m_asked;
    if (!m_source.survey || m_source.survey->examples.isEmpty())
        return hide();
    const auto& examples = m_source.survey->examples;
    m_index %= examples.size();
    m_another->setVisible(examples.size() > 1);
    const KeyHistory history = examples[m_index];
    models::task::run(
        this,
        [history, source = m_source, topic = models::messages::ExportedTopic{m_source.survey->topic, m_decoders()}] {
            return exampleText(history, source, topic);
        },
        [this, number, history](const ExampleText& text) {
            if (number != m_asked)
                return;
            m_key->setText(text.key);
            m_note->setText(tr("%Ln value(s) in partition %1", nullptr, widgets::many(history.count))
                                .arg(history.records.first().partition));
            showTable(text.table);
            show();
        },
        models::task::Lane::Blocking); // It may wait for the schema registry.
}

void KeyExample::showTable(const models::PlainTable& table) {
    const std::unique_ptr<QAbstractItemModel> earlier(m_table->source());
    auto* model = new models::PlainTableModel(table.columns, this);
    model->setRows(table.rows);
    m_table->setSource(model);
    const auto widths = exampleWidths(table, theme::of(this).font(theme::Face::Strong));
    m_table->setNarrow(widths, {u"time"_s, u"field3"_s, u"field2"_s});
    m_table->setInitialWidths(widths, u"field1"_s);
    fitTable();
}

void KeyExample::fitTable() {
    m_table->setFixedHeight(m_table->horizontalHeader()->sizeHint().height() +
                            m_table->model()->rowCount() * theme::of(this).rowHeight());
}

void KeyExample::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        QMetaObject::invokeMethod(this, &KeyExample::fitTable, Qt::QueuedConnection);
}

} // namespace ui::topics
