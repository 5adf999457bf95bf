#include "ui/messages/inspector.h"

#include "models/base/format.h"
#include "models/serdes/envelope.h"
#include "ui/messages/compare_dialog.h"
#include "ui/messages/decoder_choice.h"
#include "ui/messages/field_tools.h"
#include "ui/messages/field_tree.h"
#include "ui/messages/field_view.h"
#include "ui/messages/find_bar.h"
#include "ui/messages/hex_view.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QEvent>
#include <QMenu>
#include <QStackedWidget>

namespace ui::messages {

namespace serdes = models::serdes;
namespace format = models::format;
using models::client::Record;

namespace {
constexpr qsizetype kTreeUnseenMax = 1 << 20; ///< The fields of a larger message are read only while they are shown.
constexpr int kInspectorInset = 11, kInspectorLeast = 280;
enum PaneShown { TreeShown, TextShown, HexShown };
} // namespace

Inspector::Inspector(QWidget* parent)
    : Card(parent)
    , m_content(new QWidget(this))
    , m_column(new QVBoxLayout(m_content))
    , m_stack(new widgets::StateStack(m_content, this)) {
    setAccessibleName(tr("Selected message"));
    setMinimumWidth(kInspectorLeast);
    m_stack->state()->asSecond();
    body()->setContentsMargins(1, 1, 1, 1);
    body()->addWidget(m_stack);
    m_column->setContentsMargins({});
    m_column->setSpacing(0);
    makeHead();
    makeViews();
    m_column->addWidget(widgets::hairline(m_content));
    auto* footer = new QWidget(m_content);
    footer->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_footer = new QHBoxLayout(footer);
    m_footer->setContentsMargins(4, 5, 7, 5);
    m_footer->setSpacing(0);
    auto* more = widgets::localAction(this, tr("More"), [this] {
        auto* menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        for (const auto* tool : std::as_const(m_quietTools))
            if (tool->isHidden())
                menu->addAction(tool->action());
        menu->popup(m_more->mapToGlobal(m_more->rect().bottomLeft()));
    });
    m_more = (new widgets::Button(more, QStringLiteral("\u22ef"), theme::ButtonKind::Quiet, footer))->small();
    m_footer->addWidget(m_more);
    m_footer->addStretch(1);
    m_column->addWidget(footer);
    setSource(new models::messages::TopicDecoding(this));
    show(nullptr);
}

void Inspector::makeHead() {
    auto* head = new QVBoxLayout;
    head->setContentsMargins(kInspectorInset, 5, 7, 2);
    head->setSpacing(0);
    const auto line = [head](QWidget* text, QWidget* tool) {
        auto* row = new QHBoxLayout;
        row->addWidget(text, 1);
        row->addWidget(tool);
        head->addLayout(row);
    };
    m_key = (new widgets::PlainLabel({}, m_content, theme::Face::Mono))->shrinkable();
    m_choice = new widgets::SegmentedChoice({tr("Fields"), tr("JSON"), tr("Bytes")}, m_content);
    m_choice->setAccessibleName(tr("How the value is shown"));
    line(m_key, m_choice);
    m_where = (new widgets::PlainLabel({}, m_content, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    m_decoder = new DecoderChoice(m_content);
    line(m_where, m_decoder->button());
    m_problem = new widgets::PlainLabel({}, m_content, theme::Face::Small, theme::Ink::Warn);
    m_problem->setWordWrap(true);
    head->addWidget(m_problem);
    m_changeBar = new QWidget(m_content);
    auto* changeRow = new QHBoxLayout(m_changeBar);
    changeRow->setContentsMargins(0, 0, 0, 4);
    m_changeTitle = (new widgets::PlainLabel({}, m_changeBar, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    changeRow->addWidget(m_changeTitle, 1);
    auto* compare = widgets::localAction(this, tr("Before and after"), [this] { showChange(m_change, this); });
    changeRow->addWidget((new widgets::Button(compare, theme::ButtonKind::Normal, m_changeBar))->small());
    head->addWidget(m_changeBar);
    m_find = new FindBar(m_content);
    head->addWidget(m_find);
    m_column->addLayout(head);
    m_column->addWidget(widgets::hairline(m_content));
    connect(m_choice, &widgets::SegmentedChoice::chosen, this, &Inspector::repopulate);
    connect(m_find, &FindBar::wanted, this, &Inspector::findNext);
    connect(m_find, &FindBar::closed, this, [this] { m_views->currentWidget()->setFocus(Qt::OtherFocusReason); });
}

void Inspector::makeViews() {
    m_views = new QStackedWidget(m_content);
    auto* view = new FieldView(m_views);
    m_tree = view;
    m_items = view->fields();
    m_tools = new FieldTools(m_tree, m_items);
    m_views->addWidget(m_tree);
    m_text = new ValuePane(m_views);
    m_text->setContentsMargins(7, 4, 4, 4);
    m_views->addWidget(m_text);
    auto* bytes = new QWidget(m_views);
    auto* column = new QVBoxLayout(bytes);
    column->setContentsMargins(kInspectorInset, 6, 0, 0);
    m_bytesNote = (new widgets::PlainLabel({}, bytes, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    column->addWidget(m_bytesNote);
    m_hex = new HexView(bytes);
    column->addWidget(m_hex, 1);
    bytes->setFocusProxy(m_hex);
    m_views->addWidget(bytes);
    m_column->addWidget(m_views, 1);
    connect(m_tree, &QTreeWidget::currentItemChanged, this, [this](QTreeWidgetItem* item) { onItem(item); });
    const auto toggled = [this](QTreeWidgetItem* item) {
        if (const int section = m_tree->indexOfTopLevelItem(item); section >= 0)
            m_open[static_cast<std::size_t>(section)] = item->isExpanded();
        if (std::exchange(m_fitPending, true)) // Many items may open at once.
            return;
        QMetaObject::invokeMethod(
            this,
            [this] {
                m_fitPending = false;
                fitNames();
            },
            Qt::QueuedConnection);
    };
    connect(m_tree, &QTreeWidget::itemExpanded, this, toggled);
    connect(m_tree, &QTreeWidget::itemCollapsed, this, toggled);
}

void Inspector::setSource(models::messages::TopicDecoding* decoding, const MaskedFields& masked) {
    if (m_decoding != nullptr)
        m_decoding->disconnect(this);
    m_decoding = decoding;
    m_masked = masked;
    m_decoder->setDecoding(decoding);
    connect(decoding, &models::messages::TopicDecoding::changed, this, &Inspector::repopulate);
}

void Inspector::addTool(QAction* action, const QString& text, theme::ButtonKind kind) {
    auto* button = (new widgets::Button(action, text, kind, m_footer->parentWidget()))->small();
    if (kind != theme::ButtonKind::Quiet)
        return m_footer->addWidget(button);
    m_footer->insertWidget(static_cast<int>(m_quietTools.size()), button);
    m_quietTools.append(button);
    setTabOrder(button, m_more);
}

void Inspector::resizeEvent(QResizeEvent* event) {
    Card::resizeEvent(event);
    int room = width() - 2 - m_footer->contentsMargins().left() - m_footer->contentsMargins().right();
    for (auto i = static_cast<int>(m_quietTools.size()) + 1; i < m_footer->count(); ++i)
        room -= m_footer->itemAt(i)->sizeHint().width();
    int needed = 0;
    for (const auto* tool : std::as_const(m_quietTools))
        needed += tool->sizeHint().width();
    m_more->setVisible(needed > room);
    room -= needed > room ? m_more->sizeHint().width() : 0;
    for (auto* tool : std::as_const(m_quietTools)) {
        room -= tool->sizeHint().width();
        tool->setVisible(room >= 0);
    }
    fitNames();
}

QStringList Inspector::currentField() const {
    return m_record ? FieldTree::pathOf(m_tree->currentItem()) : QStringList();
}

void Inspector::show(const Record* record) {
    m_change.reset();
    m_finding.drop();
    m_onRecord.drop();
    m_latest.drop();
    m_record.reset();
    m_tree->clear(); // Its fields must not be offered for the next message.
    m_place = {};
    m_foundAt = -1;
    showProblems({});
    m_changeBar->hide();
    if (record == nullptr) {
        m_stack->state()->showEmpty(tr("No message selected"),
                                    tr("Select a message to see its value, key and headers."), nullptr,
                                    QStringLiteral("message"));
        m_stack->showState();
        m_key->setText({});
        m_hex->setBytes({});
        m_text->show({}, serdes::Format::Text);
        m_tools->setValue({});
        return;
    }
    m_record = *record;
    m_items->setMasking(record->mask, m_masked);
    m_tools->setValue(record->value.value_or(QByteArray()));
    showBytes(false);
    const QString time = record->timestampMs < 0
                             ? tr("no timestamp")
                             : format::clockOrDay(record->timestampMs, QDateTime::currentMSecsSinceEpoch());
    const QString where = m_namesTopic ? tr("%4, partition %1, offset %2, %3") : tr("Partition %1, offset %2, %3");
    const QString place = where.arg(record->partition).arg(format::count(record->offset), time);
    m_where->setText(m_namesTopic ? place.arg(m_decoding->topic()) : place);
    m_key->setText({});
    m_stack->showContent();
    fill();
}

widgets::StateView* Inspector::showState() {
    show(nullptr);
    return m_stack->state();
}

void Inspector::showBytes(bool ofKey) {
    m_keyShown = ofKey;
    const auto& bytes = ofKey ? m_record->key : m_record->value;
    m_hex->setBytes(bytes.value_or(QByteArray()));
    const QString note =
        !bytes ? tr("null") : (ofKey ? tr("%1 of the key") : tr("%1 of the value")).arg(format::bytes(bytes->size()));
    m_bytesNote->setText(models::messages::isWithheld(*m_record) ? tr("withheld")
                         : m_record->mask                        ? tr("%1, after masking").arg(note)
                                                                 : note);
}

void Inspector::showProblems(const QStringList& problems) {
    m_problem->setText(problems.join(u'\n'));
    m_problem->setVisible(!problems.isEmpty());
}

void Inspector::fill() {
    m_views->setCurrentIndex(m_choice->current());
    if (!m_record || m_decoding == nullptr)
        return;
    const auto record = *m_record;
    // Only plain text and JSON are decoded on this thread, because the message decides how long other formats take.
    const bool plain = m_decoding->isPlain(record, true) && m_decoding->isPlain(record, false);
    if (m_choice->current() == TextShown)
        m_text->show(
            record.value.value_or(QByteArray()),
            [record, decoder = m_decoding->decoder(false)] {
                return serdes::valueText(*decoder, models::messages::PartOf(record, false).part());
            },
            plain);
    else
        m_text->show({}, serdes::Format::Text);
    const qsizetype size = (record.value ? record.value->size() : 0) + (record.key ? record.key->size() : 0);
    if (m_choice->current() != TreeShown && size > kTreeUnseenMax) {
        m_latest.drop();
        m_key->setText(serdes::preview(record.key.value_or(QByteArray())));
        return;
    }
    if (size > Latest::kAtOnceMax) {
        m_tree->clear();
        new QTreeWidgetItem(m_tree, {tr("Value"), tr("decoding %1…").arg(format::bytes(size))});
    }
    m_latest.run<Readings>(
        this, plain ? size : std::max(size, Latest::kAtOnceMax + 1),
        [record, key = m_decoding->decoder(true), value = m_decoding->decoder(false)] {
            return Readings{destroyOnWorker(key->read(models::messages::PartOf(record, true).part(), kFieldsMax)),
                            destroyOnWorker(value->read(models::messages::PartOf(record, false).part(), kFieldsMax))};
        },
        [this](const Readings& readings) { fillTree(readings); });
}

void Inspector::repopulate() {
    if (const auto* current = m_tree->currentItem(); current != nullptr && m_record)
        m_place = current->data(0, BeginRole);
    fill();
}

void Inspector::fillRecordSection(QTreeWidgetItem* section) const {
    const Record& record = *m_record;
    const auto add = [section](const QString& name, const QString& value) {
        new QTreeWidgetItem(section, {name, value});
    };
    add(tr("partition"), QString::number(record.partition));
    add(tr("offset"), QString::number(record.offset));
    if (record.timestampMs >= 0) {
        add(record.timestampType == models::client::TimestampType::LogAppendTime ? tr("appended") : tr("created"),
            format::dateTime(record.timestampMs));
        add(tr("timestamp"), QString::number(record.timestampMs));
    }
    QStringList summary;
    if (record.producerId >= 0) {
        add(tr("producer"), QString::number(record.producerId));
        summary << tr("producer %1").arg(record.producerId);
    }
    if (record.leaderEpoch >= 0) {
        add(tr("leader epoch"), QString::number(record.leaderEpoch));
        summary << tr("leader epoch %1").arg(record.leaderEpoch);
    }
    if (!record.mask)
        summary << format::bytes(record.sizeBytes());
    section->setText(1, summary.join(QStringLiteral(", ")));
}

void Inspector::fillTree(const Readings& readings) {
    const auto& [readKey, readValue] = readings;
    const Record& record = *m_record;
    const bool withheld = models::messages::isWithheld(record);
    m_tree->clear();
    const auto section = [&](const QString& name, const char* part, const QString& note) {
        auto* item = new QTreeWidgetItem(m_tree, {name, withheld ? tr("withheld") : note});
        item->setData(0, PartRole, QLatin1String(part));
        return item;
    };
    const QByteArray bytes = record.value.value_or(QByteArray());
    // The decoder's button already names the format.
    const QString reading = readValue->title(), size = format::bytes(bytes.size());
    const QString about =
        reading == serdes::formatName(readValue->format) ? size : QStringLiteral("%1, %2").arg(reading, size);
    auto* value = section(tr("Value"), "value", record.value ? about : tr("null (tombstone)"));
    if (record.value) {
        value->setData(0, WholeRole, bytes);
        m_items->add(value, readValue, bytes, false);
    }
    const bool keyHasFields = readKey->hasTree && readKey->root.isGroup();
    auto* key = section(tr("Key"), "key",
                        !record.key    ? tr("null")
                        : keyHasFields ? readKey->title()
                                       : serdes::preview(*record.key));
    if (record.key) {
        key->setData(0, WholeRole, *record.key);
        m_items->add(key, readKey, *record.key, true);
    }
    if (MaskedFields::isMasked(record, {QStringLiteral("key")}) && !keyHasFields)
        key->setText(1, m_masked.shown({QStringLiteral("key")}, key->text(1)));
    QStringList keyParts;
    for (const auto& field : readKey->root.children.mid(0, 4))
        keyParts << models::messages::leafText(field).left(80);
    m_key->setText(keyHasFields                ? keyParts.join(QStringLiteral(", "))
                   : record.key || record.mask ? key->text(1)
                                               : tr("no key"));
    key->setHidden(!record.key && !record.mask); // A key keeps its row, which offers to find, trace, copy and mask it.
    auto* headers = section(tr("Headers"), "headers", QString::number(record.headers.size()));
    for (const auto& header : record.headers) {
        auto* item = new QTreeWidgetItem(
            headers, {serdes::safeText(header.name), header.value ? FieldTools::shown(*header.value) : tr("null")});
        const auto number = header.value ? serdes::binaryNumber(*header.value) : std::nullopt;
        item->setData(0, WholeRole, number ? QByteArray::number(*number) : header.value.value_or(QByteArray()));
        item->setForeground(1, theme::of(this).good);
    }
    fillRecordSection(section(tr("Record"), "", {}));
    const auto change = serdes::changeEventOf(readValue->root);
    m_change = change ? readValue : nullptr;
    m_changeTitle->setText(change ? change->title : QString());
    m_changeBar->setVisible(change.has_value());
    m_decoder->setReadings(*readKey, *readValue);
    QStringList problems;
    if (withheld)
        problems << tr("This message is withheld because it could not be masked. %1").arg(record.mask->withheld);
    if (!readKey->problem.isEmpty())
        problems << tr("Key: %1").arg(readKey->problem);
    if (!readValue->problem.isEmpty())
        problems << readValue->problem;
    showProblems(problems);
    for (int i = 0; i < SectionCount; ++i)
        m_tree->topLevelItem(i)->setExpanded(m_open[static_cast<std::size_t>(i)]);
    fitNames();
    m_tree->doItemsLayout(); // Left to its timer, the layout would have the tree painted twice.
    if (const QVariant begin = std::exchange(m_place, {}); begin.isValid())
        if (auto* field = m_items->fieldAt(value, begin.toLongLong()))
            m_items->reveal(field);
    emit decoded(*readKey, *readValue);
}

/// It measures the open items and not the layout, because the tree may not be on screen yet.
void Inspector::fitNames() {
    const int most = width() / 2;
    const QFont mono = theme::of(this).font(theme::Face::Mono);
    int widest = 0, left = FieldTree::kOpenMax;
    const std::function<void(const QTreeWidgetItem*, int)> measure = [&](const QTreeWidgetItem* item, int depth) {
        widest = qMax(widest, theme::textWidth(mono, item->text(0).left(most)) + depth * m_tree->indentation());
        for (int i = 0; item->isExpanded() && i < item->childCount() && widest < most && --left > 0; ++i)
            measure(item->child(i), depth + 1);
    };
    for (int i = 0; i < m_tree->topLevelItemCount(); ++i)
        measure(m_tree->topLevelItem(i), 0);
    m_tree->setColumnWidth(0, std::clamp(widest + 2 * theme::kGap, width() * 3 / 8, most));
}

void Inspector::find() {
    if (m_record)
        m_find->ask();
}

void Inspector::findNext(const QString& words, bool backwards) {
    if (!m_record)
        return;
    if (m_choice->current() == TextShown) {
        m_text->find(words, backwards, [this](bool found) { m_find->tell(found); });
        return;
    }
    const QByteArray value = m_record->value.value_or(QByteArray()), wanted = words.toUtf8();
    const qsizetype from = m_foundAt < 0 ? (backwards ? value.size() : 0) : m_foundAt + (backwards ? -1 : 1);
    m_finding.run<qsizetype>(
        this, value.size(),
        [value, wanted, backwards, from] {
            const QByteArray all = value.toLower(), one = wanted.toLower(); // capitals of ASCII only
            const qsizetype next = !backwards ? all.indexOf(one, from) : from < 0 ? -1 : all.lastIndexOf(one, from);
            return next >= 0 ? next : backwards ? all.lastIndexOf(one) : all.indexOf(one);
        },
        [this, length = wanted.size()](qsizetype found) {
            m_find->tell(found >= 0);
            m_foundAt = found;
            if (found < 0)
                return;
            auto* field = m_tree->topLevelItemCount() == 0
                              ? nullptr
                              : m_items->fieldAt(m_tree->topLevelItem(ValueSection), found);
            if (field != nullptr && m_choice->current() == TreeShown)
                m_items->reveal(field);
            if (m_keyShown)
                onItem(nullptr); // the place is in the value
            m_hex->light(found, found + length);
        });
}

void Inspector::changeEvent(QEvent* event) {
    Card::changeEvent(event);
    // Items keep the colors that they were given, which another theme may make unreadable.
    if (m_tree != nullptr && (event->type() == QEvent::PaletteChange || event->type() == QEvent::StyleChange))
        repopulate();
}

void Inspector::onItem(QTreeWidgetItem* item) {
    const auto of = [item](int role) { return item == nullptr ? QVariant() : item->data(0, role); };
    const bool ofKey = of(KeyBeginRole).isValid();
    if (m_record && ofKey != m_keyShown)
        showBytes(ofKey);
    m_hex->light(of(ofKey ? KeyBeginRole : BeginRole).toLongLong(), of(ofKey ? KeyEndRole : EndRole).toLongLong());
}

} // namespace ui::messages
