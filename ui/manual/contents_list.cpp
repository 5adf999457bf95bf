#include "ui/manual/contents_list.h"

#include "ui/theme/keyboard_use.h"
#include "ui/theme/style.h"

#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace ui::manual {

using namespace Qt::StringLiterals;

namespace {
constexpr qsizetype kHitsMax = 50;
} // namespace

/// Long titles take several lines, so none is cut.
class ContentsList::Delegate : public QStyledItemDelegate {
public:
    explicit Delegate(ContentsList* list)
        : QStyledItemDelegate(list)
        , m_list(list) {}

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override {
        const Row row = m_list->m_rows.value(index.row());
        const int width = m_list->viewport()->width();
        const QMargins margins = marginsOf(row);
        const int room = width - margins.left() - margins.right();
        return {width, margins.top() + heightOf(row.text, faceOf(row), room) +
                           heightOf(row.note, theme::Face::Small, room) + margins.bottom()};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const auto& t = theme::of(m_list);
        const Row row = m_list->m_rows.value(index.row());
        const bool isSelected = option.state.testFlag(QStyle::State_Selected);
        const bool isHovered = option.state.testFlag(QStyle::State_MouseOver) && row.kind != Row::Kind::Caption;
        const QRect box = option.rect.adjusted(kInset, 0, -kInset, 0);
        painter->save();
        if (isSelected || isHovered) {
            const QColor fill = isSelected ? t.select : t.bg;
            theme::drawBox(painter, box, fill, fill);
        }
        if (theme::showsFocus(m_list) && index == m_list->currentIndex())
            theme::drawFocusRing(painter, box, t);
        const QRect text = option.rect.marginsRemoved(marginsOf(row));
        const bool isQuiet = row.kind == Row::Kind::Caption || (row.kind == Row::Kind::Section && !isSelected);
        painter->setFont(t.font(faceOf(row)));
        painter->setPen(isQuiet ? t.ink2 : t.ink);
        painter->drawText(text, Qt::TextWordWrap, breakable(row.text));
        painter->setFont(t.font(theme::Face::Small));
        painter->setPen(t.ink2);
        painter->drawText(text.adjusted(0, heightOf(row.text, faceOf(row), text.width()), 0, 0), Qt::TextWordWrap,
                          breakable(row.note));
        painter->restore();
    }

private:
    static constexpr int kInset = 5;

    /// Lets the long names of settings break after their dots.
    static QString breakable(QString text) { return text.replace(u"."_s, u".\u200b"_s); }

    static QMargins marginsOf(const Row& row) {
        constexpr int kSide = kInset + theme::kGap;
        switch (row.kind) {
        case Row::Kind::Caption:
            return {kSide, 14, kSide, 4};
        case Row::Kind::Section:
            return {kSide + 12, 4, kSide, 4};
        case Row::Kind::Hit:
            return {kSide, 7, kSide, 7};
        case Row::Kind::Page:
            break;
        }
        return {kSide, 5, kSide, 5};
    }

    static theme::Face faceOf(const Row& row) {
        switch (row.kind) {
        case Row::Kind::Caption:
            return theme::Face::SmallStrong;
        case Row::Kind::Section:
            return theme::Face::Small;
        case Row::Kind::Hit:
            return theme::Face::Medium;
        case Row::Kind::Page:
            break;
        }
        return theme::Face::Text;
    }

    [[nodiscard]] int heightOf(const QString& text, theme::Face face, int width) const {
        const QFontMetrics metrics(theme::of(m_list).font(face));
        return text.isEmpty() ? 0 : metrics.boundingRect({0, 0, width, 0}, Qt::TextWordWrap, breakable(text)).height();
    }

    ContentsList* m_list;
};

ContentsList::ContentsList(QWidget* parent)
    : QListWidget(parent) {
    setAccessibleName(tr("Contents"));
    setFrameShape(QFrame::NoFrame);
    setItemDelegate(new Delegate(this));
    setResizeMode(QListView::Adjust);
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // The rows' heights depend on their width.
    viewport()->setAutoFillBackground(false);
    viewport()->setAttribute(Qt::WA_Hover);
    connect(this, &QListWidget::clicked, this, [this](const QModelIndex& index) { choose(index.row()); });
}

void ContentsList::showContents(const models::manual::Manual& manual, const QString& openPage) {
    QList<Row> rows{{Row::Kind::Page, tr("All pages")}};
    QString group;
    for (const auto& page : manual.pages) {
        if (page.group.isEmpty())
            continue;
        if (std::exchange(group, page.group) != page.group)
            rows.append({Row::Kind::Caption, group});
        rows.append({Row::Kind::Page, page.title, {page.name}});
        for (const auto& section : page.sections)
            if (page.name == openPage && section.level == 2)
                rows.append({Row::Kind::Section, section.heading, {page.name, section.anchor}});
    }
    setRows(rows);
}

void ContentsList::showHits(const QList<models::manual::Hit>& hits) {
    QString caption = tr("%Ln section(s) found", nullptr, static_cast<int>(hits.size()));
    if (hits.isEmpty())
        caption = tr("No section contains all of these words.");
    else if (hits.size() > kHitsMax)
        caption = tr("The best %1 of %2 sections").arg(kHitsMax).arg(hits.size());
    QList<Row> rows{{Row::Kind::Caption, caption}};
    for (const auto& hit : hits.mid(0, kHitsMax))
        rows.append({Row::Kind::Hit, hit.heading, hit.target,
                     hit.target.section.isEmpty() ? hit.excerpt : u"%1\n%2"_s.arg(hit.pageTitle, hit.excerpt)});
    setRows(rows);
}

void ContentsList::setRows(const QList<Row>& rows) {
    if (rows == m_rows)
        return;
    const bool keepsPlace = rows.first() == m_rows.value(0); // Another page was opened, and the list should not jump.
    const int scrolled = verticalScrollBar()->value();
    clear();
    m_rows = rows;
    for (const Row& row : rows) {
        auto* entry = new QListWidgetItem(row.text, this);
        entry->setData(Qt::AccessibleDescriptionRole, row.note);
        if (row.kind == Row::Kind::Caption)
            entry->setFlags(Qt::NoItemFlags);
    }
    doItemsLayout();
    verticalScrollBar()->setValue(keepsPlace ? scrolled : 0);
    for (qsizetype row = rows.size() - 1; row >= 0; --row) // As many of the page's sections as fit come into view.
        if (rows[row].kind == Row::Kind::Section)
            scrollToItem(item(static_cast<int>(row)));
}

void ContentsList::mark(const models::manual::Target& target) {
    const auto found = std::ranges::find_if(
        m_rows, [&target](const Row& row) { return row.kind != Row::Kind::Caption && row.target == target; });
    setCurrentRow(found == m_rows.end() ? -1 : static_cast<int>(found - m_rows.begin()));
}

void ContentsList::choose(int row) {
    if (const Row picked = m_rows.value(row); picked.kind != Row::Kind::Caption)
        emit chosen(picked.target);
}

void ContentsList::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter || event->key() == Qt::Key_Space)
        choose(currentRow());
    else
        QListWidget::keyPressEvent(event);
}

} // namespace ui::manual
