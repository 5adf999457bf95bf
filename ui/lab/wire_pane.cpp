#include "ui/lab/wire_pane.h"

#include "models/base/format.h"
#include "models/lab/engine_sentences.h"
#include "ui/lab/rows.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/fields.h"

#include <QHeaderView>
#include <QPainter>
#include <QStackedWidget>
#include <QStyledItemDelegate>
#include <QTreeWidget>

namespace ui::lab {

using namespace Qt::StringLiterals;
using models::lab::Phrase;

namespace {

constexpr int kItemsMax = 3000, kOpenItemsMax = 150;
enum WireRole { PositionRole = Qt::UserRole, LengthRole, NoteRole };
enum WireView { FieldsView, JsonView, HexView, ReasonView };

/// Names are blue, numbers amber and texts green, as in the inspector of messages. A note follows its value.
class WireDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex&) const override {
        return {100, theme::of(option.widget).rowHeight() - 4};
    }
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const auto& t = theme::of(option.widget);
        if (option.state & QStyle::State_Selected)
            painter->fillRect(option.rect, t.select);
        const QString text = models::format::inOrder(index.data().toString().left(300)).simplified();
        const bool isNumber = !text.isEmpty() && (text.front().isDigit() || text.front() == u'-');
        QRect box = option.rect.adjusted(2, 0, -6, 0);
        const auto write = [&](const QFont& font, const QColor& ink, const QString& words) {
            const QString shown = theme::elided(font, words, Qt::ElideRight, box.width());
            painter->setPen(ink);
            theme::drawLine(painter, font, box, Qt::AlignLeft | Qt::AlignVCenter, shown);
            box.setLeft(box.left() + (shown.isEmpty() ? 0 : theme::textWidth(font, shown) + theme::kGap));
        };
        write(t.font(theme::Face::Mono),
              index.column() == 0 ? t.info
              : text == u"null"   ? t.ink3
              : isNumber          ? t.warn
                                  : t.good,
              text);
        if (box.width() > 20)
            write(t.font(theme::Face::Small), t.ink2, models::format::inOrder(index.data(NoteRole).toString()));
    }
};

class WireTree : public QTreeWidget {
public:
    using QTreeWidget::QTreeWidget;

protected:
    void paintEvent(QPaintEvent* event) override {
        QTreeWidget::paintEvent(event);
        if (!hasFocus())
            return;
        const QRect row = visualRect(currentIndex());
        const QRect all = viewport()->rect();
        QPainter painter(viewport());
        theme::drawFocusRing(&painter, row.intersects(all) ? QRect(0, row.top(), all.width(), row.height()) : all,
                             theme::of(this), 4);
    }
    void scrollContentsBy(int dx, int dy) override {
        QTreeWidget::scrollContentsBy(dx, dy);
        viewport()->update();
    }
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override {
        QTreeWidget::currentChanged(current, previous);
        viewport()->update();
    }
};

} // namespace

WirePane::WirePane(const QString& title, const LabTools& tools, QWidget* parent)
    : Card(title, {}, parent)
    , m_choice(new widgets::SegmentedChoice({tr("Fields"), u"JSON"_s, tr("Bytes")}, this))
    , m_views(new QStackedWidget(this))
    , m_tree(new WireTree(m_views))
    , m_json(new widgets::CodeEditor(widgets::Syntax::Json, m_views))
    , m_bytes(tools.makeBytesView(m_views))
    , m_reason(new SpanLabel(this)) {
    keepNoteInHead();
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    body()->setContentsMargins(1, 5, 1, 4);
    body()->setSpacing(0);
    head()->setContentsMargins(12, 0, theme::kGap, 5);
    head()->addWidget(m_choice);
    body()->addWidget(widgets::hairline(this));
    body()->addSpacing(4);
    body()->addWidget(m_views, 1);
    m_views->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_choice->setAccessibleName(tr("%1: view").arg(title));
    m_tree->setAccessibleName(tr("%1: fields").arg(title));
    m_json->setAccessibleName(tr("%1: JSON").arg(title));
    m_bytes.widget->setAccessibleName(tr("%1: bytes").arg(title));
    m_tree->setLayoutDirection(Qt::LeftToRight);
    m_tree->setHeaderHidden(true);
    m_tree->setColumnCount(2);
    m_tree->setFrameShape(QFrame::NoFrame);
    m_tree->setIndentation(14);
    m_tree->setUniformRowHeights(true);
    m_tree->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_tree->setItemDelegate(new WireDelegate(m_tree));
    m_json->setReadOnly(true);
    const auto addInset = [this](QWidget* view, int left) {
        auto* box = new QWidget(m_views);
        auto* inset = new QVBoxLayout(box);
        inset->setContentsMargins(left, 0, 0, 0);
        inset->addWidget(view);
        m_views->addWidget(box);
    };
    addInset(m_tree, theme::kGap);
    addInset(m_json, 0);
    addInset(m_bytes.widget, 12);
    auto* reason = new QWidget(m_views);
    auto* column = new QVBoxLayout(reason);
    column->setContentsMargins(12, 4, 12, 0);
    column->addWidget(m_reason);
    column->addStretch(1);
    m_views->addWidget(reason);
    connect(m_choice, &widgets::SegmentedChoice::chosen, this, &WirePane::showChosenView);
}

void WirePane::resizeEvent(QResizeEvent* event) {
    Card::resizeEvent(event);
    m_tree->header()->resizeSection(0, std::min(width() * 55 / 100, qRound(250 * theme::of(this).textScale)));
}

void WirePane::addFields(QTreeWidgetItem* parent, const QList<models::lab::WireField>& fields) {
    for (const auto& field : fields) {
        if (++m_itemCount > kItemsMax) {
            (new QTreeWidgetItem(parent, {u"…"_s}))->setData(1, NoteRole, tr("The rest is under JSON."));
            return;
        }
        const QString note = field.translatedNote();
        auto* item = new QTreeWidgetItem(parent, {translated(Phrase::FieldName, field.name), field.valueText()});
        item->setData(0, PositionRole, field.position);
        item->setData(0, LengthRole, field.length);
        item->setData(1, NoteRole, note);
        item->setData(1, Qt::AccessibleTextRole, (field.valueText() + u' ' + note).trimmed());
        const bool isOpen = m_itemCount < kOpenItemsMax && field.name != u"header";
        addFields(item, field.fields);
        item->setExpanded(isOpen);
    }
}

void WirePane::showMessage(const models::lab::WireMessage& message) {
    m_message = message;
    m_itemCount = 0;
    m_tree->clear();
    addFields(m_tree->invisibleRootItem(), message.fields);
    if (!message.note.isEmpty())
        (new QTreeWidgetItem(m_tree, {u"…"_s}))->setData(1, NoteRole, translated(Phrase::Summary, message.note));
    m_bytes.setBytes(message.bytes);
    m_json->setText({});
    showChosenView();
}

void WirePane::showReason(const QString& text, theme::Ink ink) {
    m_message.reset();
    m_tree->clear();
    m_json->setText({});
    m_bytes.setBytes({});
    m_reason->setSpans({{text, theme::Face::Text, ink}});
    showChosenView();
}

void WirePane::showChosenView() {
    const int view = m_message ? m_choice->current() : static_cast<int>(ReasonView);
    m_views->setCurrentIndex(view);
    if (view == JsonView && m_json->text().isEmpty())
        m_json->setText(m_message->toJsonText());
    if (const auto* item = m_tree->currentItem(); view == HexView && item != nullptr) {
        const qint64 position = item->data(0, PositionRole).toLongLong();
        m_bytes.light(position, position + item->data(0, LengthRole).toLongLong());
    }
}

} // namespace ui::lab
