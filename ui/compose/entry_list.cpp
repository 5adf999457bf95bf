#include "ui/compose/entry_list.h"

#include "ui/theme/style.h"
#include "ui/theme/text_line.h"

#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>

namespace ui::compose {

namespace {

constexpr int kEntryMargin = 12;
constexpr int kEntryPadding = 5;

int entryLineHeight(const theme::Theme& theme) {
    return QFontMetrics(theme.font(theme::Face::Text)).height() + 1;
}

int entryHeight(const ListEntry& entry, const theme::Theme& theme) {
    return entry.isHeading ? entryLineHeight(theme) + theme::kGap : 2 * (entryLineHeight(theme) + kEntryPadding);
}

class EntryDelegate : public QStyledItemDelegate {
public:
    explicit EntryDelegate(EntryList* list)
        : QStyledItemDelegate(list)
        , m_list(list) {}

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override {
        return {0, entryHeight(m_list->entries().value(index.row()), theme::of(m_list))};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const auto& theme = theme::of(m_list);
        const ListEntry entry = m_list->entries().value(index.row());
        if (entry.isOpen || (!entry.isHeading && option.state.testFlag(QStyle::State_MouseOver)))
            painter->fillRect(option.rect, entry.isOpen ? theme.select : theme.sunken);
        if (option.state.testFlag(QStyle::State_HasFocus))
            theme::drawFocusRing(painter, option.rect.adjusted(2, 0, -2, 0), theme, 4);

        const int line = entryLineHeight(theme);
        const QRect first(option.rect.left() + kEntryMargin, option.rect.top() + kEntryPadding,
                          option.rect.width() - 2 * kEntryMargin, line);
        // Returns the width of what it drew.
        const auto draw = [&](const QRect& room, const QString& text, theme::Face face, const QColor& color) {
            const QFont font = theme.font(face);
            const QString shown = theme::elided(font, text, Qt::ElideRight, room.width());
            painter->setPen(color);
            theme::drawLine(painter, font, QStyle::visualRect(option.direction, option.rect, room),
                            Qt::AlignLeading | Qt::AlignVCenter, shown);
            return theme::textWidth(font, shown);
        };
        if (entry.isHeading) {
            draw(first, entry.title, theme::Face::SmallStrong, theme.ink3);
            return;
        }
        const QFont small = theme.font(theme::Face::Small);
        const int trailing = theme::textWidth(small, entry.trailing), note = theme::textWidth(small, entry.note);
        draw(first.adjusted(first.width() - trailing, 0, 0, 0), entry.trailing, theme::Face::Small, theme.ink3);
        const QRect room = first.adjusted(0, 0, -trailing - note - (trailing + note > 0 ? theme::kGap : 0), 0);
        auto face = entry.isOpen ? theme::Face::Strong : theme::Face::Text;
        if (entry.isPlaceholder) {
            face = theme::Face::Mono;
            const QRect mark(room.topLeft(),
                             QSize(std::min(theme::textWidth(theme.font(face), entry.title), room.width()), line));
            theme::drawBox(painter, QStyle::visualRect(option.direction, option.rect, mark), theme.placeholderBg, {},
                           3);
        }
        const int title = draw(room, entry.title, face, theme.ink);
        draw(first.adjusted(title + 4, 0, 0, 0), entry.note, theme::Face::Small, theme.ink2);
        draw(first.translated(0, line), entry.detail, theme::Face::Small, theme.colour(entry.detailInk));
    }

private:
    EntryList* m_list;
};

} // namespace

EntryList::EntryList(const QString& name, const QString& emptyText, QWidget* parent)
    : QListWidget(parent)
    , m_emptyText(emptyText) {
    setAccessibleName(name);
    setAccessibleDescription(emptyText);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setItemDelegate(new EntryDelegate(this));
    viewport()->setAutoFillBackground(false);
    viewport()->setAttribute(Qt::WA_Hover);
}

void EntryList::setEntries(const QList<ListEntry>& entries) {
    if (entries == m_entries)
        return;
    m_entries = entries;
    while (count() > entries.size())
        delete takeItem(count() - 1);
    for (int row = 0; row < entries.size(); ++row) {
        const auto& entry = entries[row];
        auto* shown = row < count() ? item(row) : new QListWidgetItem(this);
        shown->setText(entry.title);
        shown->setData(Qt::AccessibleDescriptionRole,
                       QStringList{entry.note, entry.detail, entry.trailing}.join(u' ').trimmed());
        shown->setToolTip(entry.isHeading ? QString() : Qt::convertFromPlainText(entry.title + u'\n' + entry.detail));
        shown->setFlags(entry.isHeading ? Qt::NoItemFlags : Qt::ItemIsEnabled | Qt::ItemIsSelectable);
    }
    setAccessibleDescription(entries.isEmpty() ? m_emptyText : QString());
    scheduleDelayedItemsLayout();
    updateGeometry();
}

QSize EntryList::sizeHint() const {
    int height = 0;
    for (const auto& entry : m_entries)
        height += entryHeight(entry, theme::of(this));
    return {200, std::max(height, minimumSizeHint().height())};
}

QSize EntryList::minimumSizeHint() const {
    const auto& theme = theme::of(this);
    return {120, m_entries.isEmpty() ? 4 * entryLineHeight(theme) : entryHeight({}, theme)};
}

void EntryList::paintEvent(QPaintEvent* event) {
    QListWidget::paintEvent(event);
    if (!m_entries.isEmpty())
        return;
    const auto& theme = theme::of(this);
    QPainter painter(viewport());
    painter.setPen(theme.ink2);
    painter.setFont(theme.font(theme::Face::Small));
    painter.drawText(viewport()->rect().adjusted(kEntryMargin, kEntryPadding, -kEntryMargin, 0), Qt::TextWordWrap,
                     m_emptyText);
    if (hasFocus())
        theme::drawFocusRing(&painter, viewport()->rect().adjusted(2, 0, -2, 0), theme, 4);
}

void EntryList::choose(int row) {
    if (row >= 0 && row < m_entries.size() && !m_entries[row].isHeading)
        emit chosen(m_entries[row].id);
}

void EntryList::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter || event->key() == Qt::Key_Space)
        choose(currentRow());
    else
        QListWidget::keyPressEvent(event);
}

void EntryList::mouseReleaseEvent(QMouseEvent* event) {
    QListWidget::mouseReleaseEvent(event);
    if (event->button() == Qt::LeftButton && !std::exchange(m_isSecondClick, false) &&
        indexAt(event->pos()).row() == currentRow())
        choose(currentRow());
}

void EntryList::mouseDoubleClickEvent(QMouseEvent*) {
    m_isSecondClick = true;
}

} // namespace ui::compose
