#include "ui/backups/points_card.h"

#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QComboBox>
#include <QMenu>
#include <QPainter>
#include <QProgressBar>
#include <QTextDocument>

namespace ui::backups {

using namespace Qt::StringLiterals;

/// Sentences on the tint of their tone.
class PointsCard::Remark : public QWidget {
public:
    explicit Remark(QWidget* parent)
        : QWidget(parent)
        , m_text(new widgets::PlainLabel({}, this)) {
        auto* row = new QHBoxLayout(this);
        row->setContentsMargins(34, 7, 10, 7);
        row->addWidget(m_text);
        m_text->setWordWrap(true);
        hide();
    }
    void set(const QString& text, theme::Tone tone) {
        if (text == m_text->text() && tone == m_tone)
            return;
        m_tone = tone;
        m_text->setText(text);
        setVisible(!text.isEmpty());
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        const theme::Theme& t = theme::of(this);
        QPainter painter(this);
        theme::drawBox(&painter, rect(), t.toneBg(m_tone), {});
        theme::drawIcon(&painter, QRect(10, height() / 2 - 8, 16, 16),
                        m_tone == theme::Tone::Neutral ? u"info"_s : u"warning"_s, t.toneInk(m_tone));
    }

private:
    widgets::PlainLabel* m_text;
    theme::Tone m_tone = theme::Tone::Neutral;
};

PointsCard::PointsCard(const QList<QAction*>& manage, QWidget* parent)
    : Card(tr("Points in time"), {}, parent)
    , m_places(new QComboBox(this)) {
    body()->setContentsMargins(14, 8, 14, 10);
    m_places->setAccessibleName(tr("Saved in"));
    m_places->setFixedWidth(theme::scaled(this, 300));
    connect(m_places, &QComboBox::activated, this, [this] { emit placeChosen(m_places->currentData().toString()); });
    auto* open = widgets::localAction(this, tr("Manage"), [] {});
    auto* button = new widgets::Button(open, theme::ButtonKind::Quiet, this);
    auto* menu = new QMenu(button);
    menu->setAccessibleName(open->text());
    menu->setToolTipsVisible(true);
    menu->addActions(manage);
    connect(open, &QAction::triggered, menu, [menu, button] {
        menu->popup(button->mapToGlobal(QPoint(button->width() - menu->sizeHint().width(), button->height())));
    });
    auto* label = new widgets::PlainLabel(tr("Saved in"), this, theme::Face::Text, theme::Ink::Secondary);
    label->setElide(Qt::ElideNone);
    for (auto* widget : std::initializer_list<QWidget*>{label, m_places, button})
        head()->addWidget(widget);

    m_strip = new PointStrip(this);
    m_remark = new Remark(this);
    m_progress = new QWidget(this);
    m_progressText = (new widgets::PlainLabel({}, m_progress))->shrinkable();
    m_progressText->setElide(Qt::ElideMiddle);
    m_progressBar = new QProgressBar(m_progress);
    m_progressBar->setTextVisible(false);
    m_progressBar->setMinimumWidth(160);
    auto* row = new QHBoxLayout(m_progress);
    row->setContentsMargins({});
    row->addWidget(m_progressText);
    row->addWidget(m_progressBar, 1);
    m_progress->hide();
    for (auto* widget : std::initializer_list<QWidget*>{m_strip, m_remark, m_progress})
        body()->addWidget(widget);
}

void PointsCard::setPlaces(const QList<std::pair<QString, QString>>& places, const QString& shown) {
    if (std::exchange(m_titles, places) != places) {
        m_places->clear();
        for (const auto& [place, title] : places) { // Paths differ at their ends, which a combo box would cut off.
            m_places->addItem(theme::elided(m_places->font(), title, Qt::ElideMiddle, m_places->width() - 48), place);
            m_places->setItemData(m_places->count() - 1, Qt::convertFromPlainText(title), Qt::ToolTipRole);
        }
    }
    m_places->setCurrentIndex(m_places->findData(shown));
    m_places->setToolTip(m_places->currentData(Qt::ToolTipRole).toString());
}

void PointsCard::setRemark(const QString& text, theme::Tone tone) {
    m_remark->set(text, tone);
}

void PointsCard::setProgress(const QString& text, double share) {
    constexpr int kSteps = 1000;
    m_progressText->setText(text);
    m_progressBar->setAccessibleName(text);
    m_progressBar->setRange(0, share < 0 && !text.isEmpty() ? 0 : kSteps);
    m_progressBar->setValue(static_cast<int>(std::max(0.0, share) * kSteps));
    m_progress->setVisible(!text.isEmpty());
}

} // namespace ui::backups
