#pragma once
// A line of small pieces, such as an icon, a name and a count. Tabs, sidebar rows and the flat buttons of the window's
// frame are painted this way, so they all shorten their text and mirror themselves alike.

#include "ui/widgets/button.h"

#include <functional>

namespace ui::shell {

struct Piece {
    enum class Kind { Text, Icon, ClusterMark, KeyCap, Progress, WarnBadge, BadBadge, Stretch };
    Kind kind = Kind::Text;
    QString value = {}; ///< The text, the icon's name or the cluster's key.
    QColor color = {};
    theme::Face face = theme::Face::Text;
    int size = 0;           ///< The width of anything but text.
    int yields = 0;         ///< Where room is short, the text with the highest number is cut first. 0 is never cut.
    double share = -1;      ///< The progress, or -1 if it is unknown.
    bool isDoubted = false; ///< The text gets the dotted line. Its owner gives the reason.

    static Piece text(const QString& text, theme::Face face, const QColor& color, int yields = 0) {
        return {Kind::Text, text, color, face, 0, yields};
    }
    /// A small count or note.
    static Piece figure(const QString& text, const QColor& color, bool isDoubted) {
        return {.value = text, .color = color, .face = theme::Face::Small, .isDoubted = isDoubted};
    }
    static Piece icon(const QString& name, const QColor& color, int size = 15) {
        return {.kind = Kind::Icon, .value = name, .color = color, .size = size};
    }
    static Piece mark(const QString& cluster, int size = 9) {
        return {.kind = Kind::ClusterMark, .value = cluster, .size = size};
    }
    static Piece stretch() { return {.kind = Kind::Stretch}; }
};

/// Texts, icons and badges with an empty value take no room.
struct PieceLine {
    QList<Piece> pieces;
    int gap = 6;
    int padding = 8;
    [[nodiscard]] int width(const theme::Theme& theme) const;
    void paint(QPainter* painter, const QRect& box, Qt::LayoutDirection direction, const theme::Theme& theme) const;
};

/// A button without a border, whose content is asked for whenever it is measured or painted.
class FlatButton : public widgets::Button {
public:
    using Content = std::function<PieceLine(const theme::Theme& theme, bool hovered)>;
    FlatButton(QAction* action, Content content, QWidget* parent);
    /// The color of the focus ring, for a button on a colored band. Such a button has no background when hovered.
    void setRingColor(std::function<QColor(const theme::Theme&)> color) { m_ringColor = std::move(color); }
    /// Whether it gets a background while it is hovered.
    void setTinted(bool tinted) { m_tinted = tinted; }
    /// Call it when the content has changed.
    void refresh();
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;
    [[nodiscard]] PieceLine content() const;

private:
    Content m_content;
    bool m_tinted = true;
    std::function<QColor(const theme::Theme&)> m_ringColor;
};

/// `text` as a tooltip that is never taken for markup.
QString plainToolTip(const QString& text);
/// `text` as a menu entry in which "&" marks no mnemonic.
QString plainMenuText(QString text);

} // namespace ui::shell
