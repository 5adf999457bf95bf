#pragma once
// The parts that the lab's cards are made of.

#include "ui/widgets/card.h"

#include <functional>

class QMenu;

namespace ui::widgets {
class Button;
}

namespace ui::lab {

struct Span {
    QString text;
    theme::Face face = theme::Face::Text;
    theme::Ink ink = theme::Ink::Primary;
    bool operator==(const Span&) const = default;
};
theme::Ink inkOf(theme::Tone tone);
/// Sets the settings and calls in a sentence, such as enable.idempotence=true, in the mono face.
QList<Span> withSettings(const QString& sentence, theme::Face face, theme::Ink ink);

/// Plain text in several faces and inks, which wraps. It hides itself while it is empty.
class SpanLabel : public QWidget {
public:
    explicit SpanLabel(QWidget* parent);
    void setSpans(const QList<Span>& spans);
    void setText(const QString& text, theme::Ink ink = theme::Ink::Secondary) {
        setSpans({{text, theme::Face::Small, ink}});
    }
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override { return layOut(width, nullptr); }
    QSize sizeHint() const override { return {200, heightForWidth(width())}; }
    QSize minimumSizeHint() const override { return {40, 0}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    int layOut(int width, QPainter* painter) const;
    QList<Span> m_spans;
};

struct RowButton {
    QString text;
    QString name; ///< For screen readers: "Heal fault 3".
    std::function<void()> run;
    bool quiet = false;
    QString refusal = {};
};

struct RowSpec {
    QString key;
    QList<Span> title;
    QList<QList<Span>> notes = {}; ///< At most two.
    QString badge = {};            ///< A number in a circle.
    QString icon = {};
    theme::Tone tone = theme::Tone::Neutral;
    QString figure = {}, unit = {};
    QString figureDoubt = {};      ///< Sentences that say why the figure is not exact.
    QList<RowButton> buttons = {}; ///< A key always has the same number of them.
};

/// Rows between hairlines. A row keeps its widgets, and so the focus, for as long as its key is listed.
class RowList : public QWidget {
public:
    explicit RowList(QWidget* parent);
    void setRows(const QList<RowSpec>& rows);

private:
    class Row;
    QVBoxLayout* m_layout;
    QList<Row*> m_rows;
};

/// A card whose body reaches its edges.
widgets::Card* makePanel(const QString& title, QWidget* parent);
widgets::Button* smallButton(QAction* action, theme::ButtonKind kind, QWidget* parent, const QString& icon = {});
/// A menu that deletes itself.
QMenu* makeMenu(const QString& name, QWidget* parent);

/// A dot and a few words: "Live".
class LiveMark : public QWidget {
public:
    explicit LiveMark(QWidget* parent);
    void set(const QString& text, theme::Tone tone);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    theme::Tone m_tone = theme::Tone::Neutral;
};

} // namespace ui::lab
