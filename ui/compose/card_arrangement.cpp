#include "ui/compose/card_arrangement.h"

#include "ui/compose/compose_fields.h"
#include "ui/compose/draft_card.h"
#include "ui/compose/key_past_card.h"
#include "ui/compose/last_sent_card.h"
#include "ui/compose/readers_card.h"
#include "ui/compose/route_view.h"

namespace ui::compose {

namespace {

constexpr int kSideWidth = 366;
constexpr int kWidePageMin = 1130; ///< The draft needs the rest for a header's row.
constexpr int kTallPageMin = 700;
constexpr int kUnfoldedKeyPastHeight = 200;

} // namespace

void CardArrangement::arrange(const Parts& parts) {
    m_parts = parts;
    m_foldBar = new QWidget(this);
    fieldRow(m_foldBar);
    for (auto* card : QList<SideCard*>{parts.keyPast, parts.lastSent, parts.readers})
        addFold(card);
    m_main = new QVBoxLayout;
    m_main->setSpacing(theme::kCardGap);
    m_main->addWidget(parts.notes);
    m_main->addWidget(parts.draft, 1);
    m_main->addWidget(m_foldBar);
    m_main->addWidget(parts.lastSent);

    m_side = new QWidget(this);
    m_side->setFixedWidth(theme::scaled(this, kSideWidth));
    m_routeCard = new widgets::Card(m_side);
    m_routeCard->body()->setContentsMargins(14, theme::kGap, 14, 12);
    m_sideColumn = new QVBoxLayout(m_side);
    m_sideColumn->setContentsMargins({});
    m_sideColumn->setSpacing(theme::kCardGap);
    m_sideColumn->addWidget(m_routeCard);
    auto* columns = fieldRow(this);
    columns->setSizeConstraint(QLayout::SetNoConstraint); // It has to shrink before it can rearrange itself.
    columns->setSpacing(theme::kCardGap);
    columns->addLayout(m_main, 1);
    columns->addWidget(m_side);
    setNarrow(false);
}

void CardArrangement::addFold(SideCard* card) {
    auto* fold = new Fold(card->accessibleName(), m_foldBar);
    m_foldBar->layout()->addWidget(fold);
    m_folds.append({fold, card});
    connect(card, &SideCard::hasContentChanged, this, &CardArrangement::showUnfoldedCards);
    connect(card, &SideCard::summaryChanged, fold, [fold](const QString& summary) { fold->setNote(summary); });
    connect(fold, &Fold::toggled, this, [this, fold](bool isOpen) {
        for (const auto& other : std::as_const(m_folds))
            if (isOpen && other.first != fold)
                other.first->setOpen(false);
        showUnfoldedCards();
    });
}

void CardArrangement::setNarrow(bool isNarrow) {
    m_isNarrow = isNarrow;
    m_parts.route->setOneLine(isNarrow);
    if (isNarrow) {
        m_parts.draft->addAboveSend(m_parts.route);
        m_main->addWidget(m_parts.keyPast);
        m_main->addWidget(m_parts.readers);
    } else {
        m_routeCard->body()->addWidget(m_parts.route);
        m_sideColumn->addWidget(m_parts.keyPast, 1);
        m_sideColumn->addWidget(m_parts.readers);
    }
    m_parts.keyPast->setMinimumHeight(isNarrow ? kUnfoldedKeyPastHeight : 0);
    m_parts.route->show();
    m_side->setVisible(!isNarrow);
    m_foldBar->setVisible(isNarrow);
    showUnfoldedCards();
}

void CardArrangement::showUnfoldedCards() {
    for (const auto& [fold, card] : std::as_const(m_folds)) {
        fold->setVisible(card->hasContent());
        card->setVisible(card->hasContent() && (!m_isNarrow || fold->isOpen()));
    }
}

void CardArrangement::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (const bool isNarrow = width() < theme::scaled(this, kWidePageMin); isNarrow != m_isNarrow)
        setNarrow(isNarrow);
    m_side->setFixedWidth(theme::scaled(this, kSideWidth));
    const int rows = height() >= theme::scaled(this, kTallPageMin) ? 4 : 2;
    m_parts.lastSent->setRowsShown(rows);
    m_parts.readers->setRowsShown(rows);
}

} // namespace ui::compose
