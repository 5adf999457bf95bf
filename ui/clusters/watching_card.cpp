#include "ui/clusters/watching_card.h"

#include "ui/shell/keep_watching.h"
#include "ui/shell/pieces.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/widgets/label.h"

#include <QCheckBox>
#include <QMenu>
#include <QPainter>

namespace ui::clusters {

using namespace Qt::StringLiterals;

namespace {

/// A check box that looks like a switch, because it takes effect at once.
class Switch : public QCheckBox {
public:
    using QCheckBox::QCheckBox;
    [[nodiscard]] QSize sizeHint() const override { return {theme::scaled(this, 36), theme::scaled(this, 24)}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    [[nodiscard]] bool hitButton(const QPoint& position) const override { return rect().contains(position); }
    void paintEvent(QPaintEvent*) override {
        const auto& t = theme::of(this);
        const QRect track = rect().adjusted(3, 3, -3, -3);
        const int side = track.height() - 4;
        const QRect knob = QStyle::alignedRect(layoutDirection(), isChecked() ? Qt::AlignTrailing : Qt::AlignLeading,
                                               {side, side}, track.adjusted(2, 2, -2, -2));
        QPainter painter(this);
        theme::drawBox(&painter, track, isChecked() ? t.accent : t.ink3, {}, track.height() / 2.0);
        theme::drawBox(&painter, knob, t.panel, {}, side / 2.0);
        if (hasFocus())
            theme::drawFocusRing(&painter, rect(), t, height() / 2.0);
    }
};

} // namespace

WatchingCard::WatchingCard(shell::PageContext& context, QWidget* parent)
    : Card(parent)
    , m_context(context)
    , m_switch(new Switch(this))
    , m_lead(new widgets::PlainLabel(tr("Keep watching when this window is closed"), this, theme::Face::Strong))
    , m_note(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary)) {
    const auto alerts = [](const theme::Theme& t, bool hovered) {
        const QColor ink = hovered ? t.ink : t.ink2;
        return shell::PieceLine{{shell::Piece::text(tr("Alerts"), theme::Face::Medium, ink),
                                 shell::Piece::icon(u"chevron-down"_s, ink, 12)}};
    };
    m_alerts = new shell::FlatButton(widgets::localAction(this, tr("Alerts"), [this] { offerAlerts(); }), alerts, this);
    m_switch->setAccessibleName(m_lead->text());
    m_switch->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(m_switch, &QAbstractButton::clicked, this, [this](bool isOn) {
        shell::setKeepsWatching(m_context, isOn);
        refresh();
    });
    auto* line = new QHBoxLayout;
    line->setSpacing(6);
    line->addWidget(m_switch);
    line->addWidget(m_lead->shrinkable());
    line->addWidget(m_note->shrinkable(), 1);
    line->addWidget(m_alerts);
    body()->setContentsMargins(10, 10, 8, 10);
    body()->addLayout(line);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void WatchingCard::setClusters(const QList<ClusterFacts>& clusters) {
    m_clusters = clusters;
    refresh();
}

void WatchingCard::refresh() {
    const std::optional<bool> keeps = shell::keepsWatching(m_context);
    const auto ruled = static_cast<int>(std::ranges::count(m_clusters, true, &ClusterFacts::hasRules));
    m_switch->setChecked(keeps == true);
    if (ruled == 0)
        m_note->setText(keeps == true ? tr("It watches only clusters with alert rules, and none has any.")
                                      : tr("No cluster has alert rules."));
    else if (!keeps)
        m_note->setText(tr("Samsa will ask when you close it."));
    else if (ruled == 1)
        m_note->setText(
            tr("%1 has alert rules.").arg(std::ranges::find(m_clusters, true, &ClusterFacts::hasRules)->name));
    else
        m_note->setText(tr("%1 of %2 clusters have alert rules.").arg(ruled).arg(m_clusters.size()));
    m_switch->setAccessibleDescription(m_note->text());
}

void WatchingCard::offerAlerts() {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(tr("Alerts"));
    for (const ClusterFacts& facts : std::as_const(m_clusters))
        menu->addAction(theme::clusterIcon(facts.key),
                        shell::plainMenuText(facts.name) + u'\t' + (facts.hasRules ? QString() : tr("no rules")), this,
                        [this, key = facts.key] { m_context.go({key, u"alerts"_s, {}, {}}); });
    menu->popup(m_alerts->mapToGlobal(QPoint(0, -menu->sizeHint().height() - 2)));
}

} // namespace ui::clusters
