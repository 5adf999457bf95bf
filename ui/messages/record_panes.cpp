#include "ui/messages/record_panes.h"

#include "models/base/format.h"
#include "models/messages/topic_decoding.h"
#include "models/serdes/envelope.h"
#include "ui/messages/compare_dialog.h"
#include "ui/messages/decoder_choice.h"
#include "ui/messages/field_tools.h"
#include "ui/messages/field_tree.h"
#include "ui/messages/find_bar.h"
#include "ui/theme/text_line.h"
#include "ui/theme/theme.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"

#include <QEvent>
#include <QHeaderView>
#include <QPainter>
#include <QScrollBar>
#include <QStackedWidget>
#include <QTreeWidget>
#include <functional>

namespace ui::messages {

namespace serdes = models::serdes;
namespace format = models::format;
using models::client::Record;

namespace {
constexpr int kBytesPerLine = 16;
constexpr qsizetype kTreeUnseenMax = 1 << 20; ///< bytes of a value whose fields are read while its text is shown
enum PaneShown { TreeShown, TextShown, HexShown };
} // namespace

// ---- bytes --------------------------------------------------------------------------------------------------------------

HexView::HexView(QWidget* parent) : QAbstractScrollArea(parent) {
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    widgets::setAccessibleRole(this, QAccessible::StaticText);
    setAccessibleName(tr("Bytes of the value"));
    viewport()->setAutoFillBackground(false);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent);
}

int HexView::lineHeight() const { return QFontMetrics(theme::of(this).font(theme::Face::Mono)).height() + 5; }

void HexView::setBytes(const QByteArray& bytes) {
    m_bytes = bytes;
    m_begin = m_end = 0;
    verticalScrollBar()->setValue(0);
    fit();
    viewport()->update();
}

void HexView::light(qsizetype begin, qsizetype end) {
    m_begin = begin;
    m_end = end;
    const int line = int(begin / kBytesPerLine);
    const int first = verticalScrollBar()->value();
    const int lines = viewport()->height() / lineHeight();
    if (end > begin && (line < first || line >= first + lines))
        verticalScrollBar()->setValue(qMax(0, line - lines / 3));
    viewport()->update();
}

void HexView::fit() {
    const int lines = int((m_bytes.size() + kBytesPerLine - 1) / kBytesPerLine);
    const int shown = qMax(1, viewport()->height() / lineHeight());
    verticalScrollBar()->setRange(0, qMax(0, lines - shown));
    verticalScrollBar()->setPageStep(shown);
}

void HexView::resizeEvent(QResizeEvent* event) {
    QAbstractScrollArea::resizeEvent(event);
    fit();
}

void HexView::paintEvent(QPaintEvent*) {
    const theme::Theme& theme = theme::of(this);
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), theme.panel);
    const QFont font = theme.font(theme::Face::Mono);
    const int digit = theme::textWidth(font, QStringLiteral("0"));
    const int height = lineHeight();
    const int hexX = std::max(6, static_cast<int>(QString::number(m_bytes.size(), 16).size()) + 1) * digit;
    const int textX = hexX + kBytesPerLine * 3 * digit + digit;
    for (int y = 0, line = verticalScrollBar()->value(); y < viewport()->height(); y += height, ++line) {
        const qsizetype at = qsizetype(line) * kBytesPerLine;
        if (at >= m_bytes.size())
            break;
        painter.setPen(theme.ink3);
        theme::drawCells(&painter, font, QRect(0, y, hexX, height), digit,
                         QStringLiteral("%1").arg(at, 4, 16, QLatin1Char('0')));
        const auto bytes = QByteArrayView(m_bytes).sliced(at, std::min<qsizetype>(kBytesPerLine, m_bytes.size() - at));
        const QString hex = QString::fromLatin1(bytes.toByteArray().toHex(' '));
        QString text;
        for (const char byte : bytes)
            text += byte >= 0x20 && byte < 0x7F ? QLatin1Char(byte) : QLatin1Char('.');
        const auto put = [&](qsizetype from, qsizetype to, bool lit) {
            if (to <= from)
                return;
            const int left = static_cast<int>(from), count = static_cast<int>(to - from);
            const QRect hexes(hexX + left * 3 * digit, y, count * 3 * digit, height),
                letters(textX + left * digit, y, count * digit, height);
            if (lit) {
                painter.fillRect(hexes.adjusted(-digit / 2, 1, -digit / 2, -1), theme.accentBg);
                painter.fillRect(letters.adjusted(0, 1, 0, -1), theme.accentBg);
            }
            painter.setPen(lit ? theme.accent : theme.ink);
            theme::drawCells(&painter, font, hexes, digit, hex.mid(from * 3, (to - from) * 3));
            painter.setPen(lit ? theme.accent : theme.ink2);
            theme::drawCells(&painter, font, letters, digit, text.mid(from, to - from));
        };
        const qsizetype litFrom = std::clamp<qsizetype>(m_begin - at, 0, bytes.size()),
                        litTo = std::clamp<qsizetype>(m_end - at, litFrom, bytes.size());
        put(0, litFrom, false);
        put(litFrom, litTo, true);
        put(litTo, bytes.size(), false);
    }
    if (hasFocus()) {
        painter.setPen(QPen(theme.accent, theme::kFocusRing));
        painter.drawRect(viewport()->rect().adjusted(1, 1, -1, -1));
    }
}

// ---- both panes ---------------------------------------------------------------------------------------------------------

RecordPanes::RecordPanes(QWidget* parent) : QSplitter(Qt::Horizontal, parent) {
    setChildrenCollapsible(false);
    setHandleWidth(theme::kCardGap);
    m_decodedCard = new widgets::Card(tr("Decoded"), {}, this);
    m_choice = new widgets::SegmentedChoice({tr("Fields"), tr("Text"), tr("Hex")}, m_decodedCard);
    m_choice->setAccessibleName(tr("How the value is shown"));
    m_decoder = new DecoderChoice(m_decodedCard);
    m_decodedCard->head()->addWidget(m_decoder->button());
    m_decodedCard->head()->addWidget(m_choice);
    m_problem = new widgets::PlainLabel({}, m_decodedCard, theme::Face::Small, theme::Ink::Warn);
    m_problem->setWordWrap(true);
    m_problem->hide();
    m_decodedCard->body()->addWidget(m_problem);
    m_changeBar = new QWidget(m_decodedCard);
    auto* changeRow = new QHBoxLayout(m_changeBar);
    changeRow->setContentsMargins(0, 0, 0, 0);
    m_changeTitle = new widgets::PlainLabel({}, m_changeBar, theme::Face::Small, theme::Ink::Secondary);
    changeRow->addWidget(m_changeTitle, 1);
    auto* compare = widgets::localAction(this, tr("Before and after"), [this] { showChange(m_change, this); });
    changeRow->addWidget((new widgets::Button(compare, theme::ButtonKind::Normal, m_changeBar))->small());
    m_decodedCard->body()->addWidget(m_changeBar);
    m_find = new FindBar(m_decodedCard);
    m_decodedCard->body()->addWidget(m_find);
    m_decoded = new QStackedWidget(m_decodedCard);
    m_tree = new QTreeWidget(m_decoded);
    m_tree->setHeaderHidden(true);
    m_tree->setColumnCount(2);
    m_tree->setFrameShape(QFrame::NoFrame);
    m_tree->setUniformRowHeights(true);
    m_tree->setAccessibleName(tr("Fields"));
    m_tree->header()->setStretchLastSection(true);
    m_items = new FieldTree(m_tree);
    m_fields = new FieldTools(m_tree, BeginRole, EndRole);
    m_decoded->addWidget(m_tree);
    m_text = new ValuePane(m_decoded);
    m_decoded->addWidget(m_text);
    m_decodedStack = new widgets::StateStack(m_decoded, m_decodedCard);
    m_decodedCard->body()->addWidget(m_decodedStack, 1);
    addWidget(m_decodedCard);
    m_bytesCard = new widgets::Card(tr("Bytes"), {}, this);
    m_hex = new HexView(m_bytesCard);
    m_bytesCard->body()->addWidget(m_hex, 1);
    addWidget(m_bytesCard);
    setStretchFactor(0, 1);
    setStretchFactor(1, 1);
    setSizes({570, 520}); // sixteen bytes in hex and as text fit at the usual window size, and so does what stands over the fields
    connect(m_choice, &widgets::SegmentedChoice::chosen, this, [this] { fill(); });
    connect(m_tree, &QTreeWidget::currentItemChanged, this, [this](QTreeWidgetItem* item) { onItem(item); });
    connect(m_tree, &QTreeWidget::itemExpanded, this, [this] { // of many at once, perhaps
        if (!std::exchange(m_fitPending, true))
            QMetaObject::invokeMethod(
                this,
                [this] {
                    m_fitPending = false;
                    fitNames(true);
                },
                Qt::QueuedConnection);
    });
    connect(m_find, &FindBar::wanted, this, &RecordPanes::findNext);
    connect(m_find, &FindBar::closed, this, [this] { m_decoded->currentWidget()->setFocus(Qt::OtherFocusReason); });
    setDecoding(new models::messages::TopicDecoding(this));
    show(nullptr);
}

void RecordPanes::setDecoding(models::messages::TopicDecoding* decoding) {
    if (m_decoding != nullptr)
        m_decoding->disconnect(this);
    m_decoding = decoding;
    m_decoder->setDecoding(decoding);
    connect(decoding, &models::messages::TopicDecoding::changed, this, [this] { repopulate(); });
}

void RecordPanes::addTool(QWidget* tool) { m_decodedCard->head()->insertWidget(m_decodedCard->head()->indexOf(m_choice), tool); }

QStringList RecordPanes::currentField() const {
    return m_record ? FieldTree::pathOf(m_tree->currentItem()) : QStringList();
}

void RecordPanes::show(const Record* record) {
    m_change.reset();
    m_finding.drop(); // a place in the value before
    if (record == nullptr) {
        m_record.reset();
        m_latest.drop();
        m_problem->hide();
        m_changeBar->hide();
        m_decoder->button()->hide();
        m_decodedStack->state()->showEmpty(tr("No message selected"),
                                           tr("Select a message to see its headers, value and bytes."), nullptr,
                                           QStringLiteral("message"));
        m_decodedStack->showState();
        m_hex->setBytes({});
        m_bytesCard->setNote({});
        m_decodedCard->setNote({});
        return;
    }
    m_record = *record;
    m_place = {};
    m_foundAt = -1;
    m_keyShown = false;
    m_decoder->button()->show();
    const QByteArray value = record->value.value_or(QByteArray());
    m_hex->setBytes(value);
    m_fields->setValue(value);
    m_bytesCard->setNote(record->value ? tr("%1 of the value").arg(format::bytes(value.size())) : tr("null"));
    const QString time = record->timestampMs < 0
                             ? tr("no timestamp")
                             : format::clockOrDay(record->timestampMs, QDateTime::currentMSecsSinceEpoch());
    const QString note =
        tr("partition %1, offset %2, %3").arg(record->partition).arg(format::count(record->offset), time);
    m_decodedCard->setNote(record->producerId < 0 ? note : tr("%1, producer %2").arg(note).arg(record->producerId));
    m_decodedStack->showContent();
    fill();
}

void RecordPanes::fill() {
    if (!m_record)
        return;
    m_decoded->setCurrentIndex(m_choice->current() == TreeShown ? 0 : 1);
    const auto record = *m_record;
    // Other formats are never decoded here: how long that takes is up to the message.
    const bool plain = m_decoding->isPlain(record, true) && m_decoding->isPlain(record, false);
    if (m_choice->current() == HexShown)
        m_text->show(record.value.value_or(QByteArray()), serdes::Format::Hex);
    else if (m_choice->current() == TextShown)
        m_text->show(
            record.value.value_or(QByteArray()),
            [record, decoder = m_decoding->decoder(false)] {
                return serdes::valueText(*decoder, models::messages::PartOf(record, false).part());
            },
            plain);
    const qsizetype size = (record.value ? record.value->size() : 0) + (record.key ? record.key->size() : 0);
    if (m_choice->current() != TreeShown && size > kTreeUnseenMax) {
        m_latest.drop();
        m_problem->hide(); // of what was read before
        m_changeBar->hide();
        return;
    }
    if (size > Latest::kAtOnceMax) {
        m_tree->clear();
        auto* item = new QTreeWidgetItem(m_tree);
        item->setText(0, tr("value"));
        item->setText(1, tr("decoding %1…").arg(format::bytes(size)));
    }
    m_latest.run<Readings>(
        this, plain ? size : std::max(size, Latest::kAtOnceMax + 1),
        [record, key = m_decoding->decoder(true), value = m_decoding->decoder(false)] {
            return Readings{destroyOnWorker(key->read(models::messages::PartOf(record, true).part(), kFieldsMax)),
                            destroyOnWorker(value->read(models::messages::PartOf(record, false).part(), kFieldsMax))};
        },
        [this](const Readings& readings) { fillTree(readings); });
}

void RecordPanes::repopulate() {
    if (!m_record)
        return;
    if (const auto* current = m_tree->currentItem())
        m_place = current->data(0, BeginRole);
    fill();
}

void RecordPanes::fillTree(const Readings& read) {
    const theme::Theme& theme = theme::of(this);
    const auto& [readKey, readValue] = read;
    m_tree->clear();
    m_tree->setFont(theme.font(theme::Face::Mono));
    const auto group = [&](const QString& name, const QString& note) {
        auto* item = new QTreeWidgetItem(m_tree);
        item->setText(0, name);
        item->setText(1, note);
        item->setForeground(0, theme.accent);
        item->setForeground(1, theme.ink2);
        return item;
    };
    const bool keyHasFields = readKey->hasTree && readKey->root.isGroup();
    auto* key = group(tr("key"), !m_record->key ? tr("null")
                                 : keyHasFields ? readKey->title()
                                                : serdes::preview(*m_record->key));
    if (m_record->key) {
        key->setForeground(1, keyHasFields ? theme.ink2 : theme.ink);
        key->setData(0, FieldTools::kWholeRole, *m_record->key);
        m_items->add(key, readKey, *m_record->key, true);
    }
    auto* headers = group(tr("headers"), QString::number(m_record->headers.size()));
    for (const auto& header : m_record->headers) {
        auto* item = new QTreeWidgetItem(headers);
        item->setText(0, serdes::safeText(header.name));
        item->setText(1, header.value ? FieldTools::shown(*header.value) : tr("null"));
        item->setData(0, FieldTools::kWholeRole, header.value.value_or(QByteArray()));
        item->setForeground(1, theme.good);
    }
    const QByteArray bytes = m_record->value.value_or(QByteArray());
    auto* value = group(
        tr("value"),
        !m_record->value ? tr("null") : QStringLiteral("%1, %2").arg(readValue->title(), format::bytes(bytes.size())));
    if (m_record->value) {
        value->setData(0, FieldTools::kWholeRole, bytes);
        m_items->add(value, readValue, bytes, false);
    }
    key->setData(0, PartRole, QStringLiteral("key"));
    headers->setData(0, PartRole, QStringLiteral("headers"));
    value->setData(0, PartRole, QStringLiteral("value"));
    const auto change = serdes::changeEventOf(readValue->root);
    m_change = change ? readValue : nullptr;
    m_changeTitle->setText(change ? change->title : QString());
    m_changeBar->setVisible(change.has_value());
    m_decoder->setReadings(*readKey, *readValue);
    emit decoded(*readKey, *readValue);
    QStringList problems;
    if (!readKey->problem.isEmpty())
        problems << tr("Key: %1").arg(readKey->problem);
    if (!readValue->problem.isEmpty())
        problems << readValue->problem;
    m_problem->setText(problems.join(u'\n'));
    m_problem->setVisible(!problems.isEmpty());
    key->setExpanded(key->childCount() <= 20);
    headers->setExpanded(true);
    value->setExpanded(true);
    fitNames(false);
    keepPlace(std::exchange(m_place, {}));
}

/// By the names that are open, and not by what is laid out: the tree may not be on screen yet.
void RecordPanes::fitNames(bool onlyWider) {
    constexpr int kWidest = 280;
    int widest = 0, left = FieldTree::kOpenMax;
    const std::function<void(const QTreeWidgetItem*, int)> measure = [&](const QTreeWidgetItem* item, int depth) {
        widest = qMax(widest, theme::textWidth(m_tree->font(), item->text(0).left(kWidest)) +
                                  (depth + 1) * m_tree->indentation());
        for (int i = 0; item->isExpanded() && i < item->childCount() && widest < kWidest && --left > 0; ++i)
            measure(item->child(i), depth + 1);
    };
    for (int i = 0; i < m_tree->topLevelItemCount(); ++i)
        measure(m_tree->topLevelItem(i), 0);
    m_tree->setColumnWidth(0, qMax(onlyWider ? m_tree->columnWidth(0) : 0, qMin(widest + 3 * theme::kGap, kWidest)));
}

void RecordPanes::find() {
    if (m_record)
        m_find->ask();
}

void RecordPanes::findNext(const QString& words, bool backwards) {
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
                              : m_items->fieldAt(m_tree->topLevelItem(m_tree->topLevelItemCount() - 1), found);
            if (field != nullptr && m_choice->current() == TreeShown)
                m_items->reveal(field);
            if (m_keyShown)
                onItem(nullptr); // the place is in the value
            m_hex->light(found, found + length);
        });
}

void RecordPanes::changeEvent(QEvent* event) {
    QSplitter::changeEvent(event);
    // The tree keeps the inks that it was given: those of another theme cannot be read on this one.
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::StyleChange)
        repopulate();
}

void RecordPanes::keepPlace(const QVariant& begin) {
    if (!begin.isValid() || m_tree->topLevelItemCount() == 0)
        return;
    if (auto* field = m_items->fieldAt(m_tree->topLevelItem(m_tree->topLevelItemCount() - 1), begin.toLongLong()))
        m_items->reveal(field);
}

void RecordPanes::onItem(QTreeWidgetItem* item) {
    const auto of = [item](int role) { return item == nullptr ? QVariant() : item->data(0, role); };
    const bool ofKey = of(KeyBeginRole).isValid();
    if (m_record && ofKey != m_keyShown) {
        m_keyShown = ofKey;
        const QByteArray bytes = (ofKey ? m_record->key : m_record->value).value_or(QByteArray());
        m_hex->setBytes(bytes);
        m_bytesCard->setNote(ofKey             ? tr("%1 of the key").arg(format::bytes(bytes.size()))
                             : m_record->value ? tr("%1 of the value").arg(format::bytes(bytes.size()))
                                               : tr("null"));
    }
    m_hex->light(of(ofKey ? KeyBeginRole : BeginRole).toLongLong(), of(ofKey ? KeyEndRole : EndRole).toLongLong());
}

} // namespace ui::messages
