#include "ui/shell/band.h"

#include "ui/shell/pieces.h"
#include "ui/theme/icons.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/label.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QStyle>

namespace ui::shell {

Band::Band(Look look, QWidget* parent)
    : QWidget(parent)
    , m_look(look) {
    const bool solid = look == Look::Solid;
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(solid ? 34 : 39, solid ? 0 : 5, theme::kPageGap, solid ? 0 : 6);
    layout->setSpacing(6);
    m_lead = (new widgets::PlainLabel({}, this, solid ? theme::Face::SmallStrong : theme::Face::Strong))->shrinkable();
    m_text = (new widgets::PlainLabel({}, this, solid ? theme::Face::Small : theme::Face::Text))->shrinkable();
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    layout->addWidget(m_lead);
    layout->addWidget(m_text, 1);
    layout->addStrut(solid ? 22 : 24);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Minimum);
    widgets::setAccessibleRole(this, QAccessible::Grouping);
    hide();
}

theme::Ink Band::ink() const {
    if (m_look == Look::Tinted)
        return theme::Ink::Primary;
    return m_content.tone == theme::Tone::Bad ? theme::Ink::OnProduction : theme::Ink::OnBand;
}

void Band::setContent(const BandContent& content) {
    if (m_content == content)
        return;
    const bool sameButtons = m_content.buttons == content.buttons;
    m_content = content;
    if (!sameButtons) {
        for (QWidget* button : std::exchange(m_buttons, {})) {
            button->hide();
            button->deleteLater();
        }
        for (const auto& [text, action] : content.buttons) {
            if (m_look == Look::Solid) {
                const auto color = [this](const theme::Theme& t) { return t.colour(ink()); };
                const auto words = [color, text = text](const theme::Theme& t, bool) {
                    return PieceLine{{Piece::text(text, theme::Face::SmallStrong, color(t))}};
                };
                auto* button = new FlatButton(action, words, this);
                button->setRingColor(color);
                m_buttons.append(button);
            } else {
                m_buttons.append((new widgets::Button(action, text, theme::ButtonKind::Normal, this))->small());
            }
            layout()->addWidget(m_buttons.last());
            if (action && action->isVisible())
                m_buttons.last()->show(); // Qt would show it only after wrapText().
        }
    }
    m_lead->setText(content.lead);
    m_lead->setWordWrap(m_look == Look::Tinted && content.text.isEmpty()); // It then has the whole message.
    m_text->setVisible(!m_lead->wordWrap());
    m_text->setText(content.text);
    m_lead->setInk(ink());
    m_text->setInk(ink());
    setAccessibleName((content.lead + u' ' + content.text).trimmed());
    setVisible(!content.lead.isEmpty());
    wrapText();
    update();
}

void Band::resizeEvent(QResizeEvent*) {
    wrapText();
}

void Band::wrapText() {
    constexpr int kHeightMax = 54; // Large text gets fewer lines, to leave the page its room. The tooltip has the rest.
    if (m_look == Look::Solid)
        return;
    layout()->activate();
    const int needed = m_text->lines(0)->heightForWidth(m_text->width());
    const int line = m_text->lines(1)->sizeHint().height();
    m_text->lines(std::clamp((needed + line / 2) / line, 1, std::max(1, kHeightMax / line)));
}

void Band::paintEvent(QPaintEvent*) {
    const auto& t = theme::of(this);
    const bool solid = m_look == Look::Solid;
    QPainter painter(this);
    if (solid) {
        painter.fillRect(rect(), m_content.tone == theme::Tone::Bad ? t.prod : t.band);
    } else {
        painter.fillRect(rect(), t.toneBg(m_content.tone));
        painter.fillRect(QRect(0, height() - 1, width(), 1), t.line);
    }
    const QRect icon(theme::kPad, 0, solid ? 12 : 15, height());
    theme::drawIcon(&painter, QStyle::visualRect(layoutDirection(), rect(), icon), m_content.icon,
                    solid ? t.colour(ink()) : t.toneInk(m_content.tone));
}

} // namespace ui::shell
