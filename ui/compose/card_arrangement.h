#pragma once
// Places the cards of the Compose page. With room, they surround the draft. In a narrow window the route becomes a line
// above Send, and the other cards fold below the draft, where one of them can be open.

#include <QWidget>

class QVBoxLayout;

namespace ui::widgets {
class Card;
}

namespace ui::compose {

class DraftCard;
class Fold;
class KeyPastCard;
class LastSentCard;
class ReadersCard;
class RouteView;
class SideCard;

class CardArrangement : public QWidget {
    Q_OBJECT
public:
    struct Parts {
        QWidget* notes = nullptr;
        DraftCard* draft = nullptr;
        RouteView* route = nullptr;
        KeyPastCard* keyPast = nullptr;
        LastSentCard* lastSent = nullptr;
        ReadersCard* readers = nullptr;
    };
    using QWidget::QWidget;
    /// Call it once, before the widget is shown.
    void arrange(const Parts& parts);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void addFold(SideCard* card);
    void setNarrow(bool isNarrow);
    void showUnfoldedCards();

    Parts m_parts;
    QVBoxLayout* m_main = nullptr;
    QWidget* m_side = nullptr;
    QVBoxLayout* m_sideColumn = nullptr;
    widgets::Card* m_routeCard = nullptr;
    QWidget* m_foldBar = nullptr;
    QList<std::pair<Fold*, SideCard*>> m_folds;
    bool m_isNarrow = false;
};

} // namespace ui::compose
