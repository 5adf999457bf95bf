#pragma once
// A line across the page that says something about its cluster: that it is production, or that it cannot be reached.

#include "ui/theme/theme.h"

#include <QAction>
#include <QPointer>
#include <QWidget>

namespace ui::widgets {
class PlainLabel;
}

namespace ui::shell {

struct BandContent {
    QString lead = {}; ///< "Production, locked." The band is hidden while this is empty.
    QString text = {};
    theme::Tone tone = theme::Tone::Neutral;
    QString icon = {};
    QList<QPair<QString, QPointer<QAction>>> buttons = {}; ///< The text of each button, and its action.
    bool operator==(const BandContent&) const = default;
};

class Band : public QWidget {
    Q_OBJECT
public:
    enum class Look {
        Solid,  ///< For the lock: low, and grey or red.
        Tinted, ///< For the connection: the tint of its tone, with ordinary buttons.
    };
    Band(Look look, QWidget* parent);
    void setContent(const BandContent& content);
    [[nodiscard]] const BandContent& content() const { return m_content; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    [[nodiscard]] theme::Ink ink() const;
    void wrapText();
    Look m_look;
    BandContent m_content;
    widgets::PlainLabel* m_lead;
    widgets::PlainLabel* m_text;
    QList<QWidget*> m_buttons;
};

} // namespace ui::shell
