#include "ui/overview/attention_card.h"

#include "models/problems/time_bounds.h"
#include "ui/overview/sentences.h"
#include "ui/shell/pieces.h"
#include "ui/theme/icons.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/doubt.h"

#include <QApplication>
#include <QDateTime>
#include <QGridLayout>
#include <QMenu>
#include <QPainter>

namespace ui::overview {

using namespace Qt::StringLiterals;
using theme::Tone;
using widgets::PlainLabel;

namespace {

/// The columns of the grid. Those between them are gaps.
enum AttentionColumn {
    ClusterColumn = 1,
    IconColumn = 3,
    LabelColumn = 5,
    SentenceColumn = 7,
    DurationColumn = 9,
    MuteColumn = 11,
    ButtonColumn = 13,
    AttentionColumnCount = 15
};

QString iconOfTone(Tone tone) {
    switch (tone) {
    case Tone::Bad:
        return u"failed"_s;
    case Tone::Warn:
        return u"warning"_s;
    case Tone::Good:
        return u"check"_s;
    default:
        return u"info"_s;
    }
}

theme::Ink inkOfTone(Tone tone) {
    if (tone == Tone::Neutral)
        return theme::Ink::Secondary;
    return tone == Tone::Bad ? theme::Ink::Bad : theme::Ink::Warn;
}

} // namespace

class AttentionCard::Icon : public QWidget {
public:
    using QWidget::QWidget;
    void set(const QString& name, Tone tone) {
        m_name = name;
        m_tone = tone;
        update();
    }
    [[nodiscard]] QSize sizeHint() const override { return {theme::scaled(this, 16), theme::scaled(this, 16)}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        const QSize size = sizeHint();
        theme::drawIcon(&painter, {QPoint(0, (height() - size.height()) / 2), size}, m_name,
                        theme::of(this).toneInk(m_tone));
    }

private:
    QString m_name;
    Tone m_tone = Tone::Neutral;
};

/// The mark and the name of a problem's cluster.
class AttentionCard::ClusterCell : public QWidget {
public:
    explicit ClusterCell(QWidget* parent)
        : QWidget(parent) {
        widgets::setAccessibleRole(this, QAccessible::StaticText);
    }
    void set(const QString& key, const QString& name, const QStringList& allNames) {
        m_key = key;
        m_allNames = allNames;
        setAccessibleName(name);
        setToolTip(shell::plainToolTip(name));
        update();
    }
    [[nodiscard]] QSize sizeHint() const override { return {theme::scaled(this, 160), theme::of(this).rowHeight()}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {130, sizeHint().height()}; }

protected:
    void paintEvent(QPaintEvent*) override {
        constexpr int kMarkAndGaps = 26;
        const auto& t = theme::of(this);
        const QString name =
            widgets::elidedApart(accessibleName(), m_allNames, t.font(theme::Face::Text), width() - kMarkAndGaps);
        const shell::PieceLine line{
            {shell::Piece::mark(m_key), shell::Piece::text(name, theme::Face::Text, t.ink2)}, 8, 0};
        QPainter painter(this);
        line.paint(&painter, rect(), layoutDirection(), t);
    }

private:
    QString m_key;
    QStringList m_allNames;
};

AttentionCard::AttentionCard(QWidget* parent)
    : Card(parent)
    , m_icon(new Icon(this))
    , m_heading(new widgets::DoubtedLabel(this, theme::Face::Strong))
    , m_grid(new QGridLayout) {
    widgets::setAccessibleRole(this, QAccessible::Grouping);
    setAccessibleName(tr("Needs attention"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Minimum);
    auto* more = widgets::localAction(this, {}, [this] {
        m_rowsAdded = m_attention.problems.size() > rowsMax() ? m_rowsAdded + kRowsAddedMax : 0;
        refresh();
    });
    m_more = (new widgets::Button(more, theme::ButtonKind::Quiet, this))->small();
    m_heading->setElide(Qt::ElideNone);
    m_heading->setMinimumHeight(26);
    auto* top = new QHBoxLayout;
    top->setContentsMargins(13, 0, 7, 0);
    top->setSpacing(theme::kGap);
    top->addWidget(m_icon);
    top->addWidget(m_heading);
    top->addStretch(1);
    top->addWidget(m_more);
    m_grid->setHorizontalSpacing(0);
    m_grid->setVerticalSpacing(4);
    for (const auto& [column, gapBefore] : {std::pair(ClusterColumn, 13),
                                            {LabelColumn, 6},
                                            {SentenceColumn, theme::kPad},
                                            {DurationColumn, theme::kPad},
                                            {MuteColumn, 12},
                                            {ButtonColumn, theme::kGap},
                                            {AttentionColumnCount, 7}})
        m_grid->setColumnMinimumWidth(column - 1, gapBefore);
    m_grid->setColumnStretch(SentenceColumn, 1);
    body()->setContentsMargins(1, 5, 1, 5);
    body()->setSpacing(4);
    body()->addLayout(top);
    body()->addLayout(m_grid);
    setAttention({.unchecked = {tr("the whole cluster")}, .isChecking = true}, 0);
}

void AttentionCard::addRow() {
    const auto index = m_rows.size();
    auto* follow = widgets::localAction(this, {}, [this, index] { emit chosen(m_shown.value(index).place); });
    auto* mute = widgets::localAction(this, {}, [this, index] { muteOrUnmute(index); });
    const auto muteContent = [this, index, mute](const theme::Theme& t, bool hovered) {
        const QColor ink = hovered ? t.ink : t.ink2;
        return shell::PieceLine{{shell::Piece::text(mute->text(), theme::Face::Medium, ink),
                                 shell::Piece::icon(isMutedRow(index) ? QString() : u"chevron-down"_s, ink, 12)}};
    };
    const Row row{widgets::hairline(this),
                  new ClusterCell(this),
                  new Icon(this),
                  new PlainLabel({}, this, theme::Face::Medium),
                  new shell::SentenceLabel(this),
                  new widgets::DoubtedLabel(this, theme::Face::Text, theme::Ink::Secondary),
                  new shell::FlatButton(mute, muteContent, this),
                  new widgets::Button(follow, theme::ButtonKind::Normal, this)};
    row.label->setElide(Qt::ElideNone);
    row.sentence->setMinimumHeight(theme::kControlHeight);
    row.duration->setElide(Qt::ElideNone);
    row.duration->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    row.button->setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Fixed);
    const int top = 2 * static_cast<int>(index);
    m_grid->addWidget(row.line, top, 0, 1, AttentionColumnCount);
    int column = ClusterColumn;
    for (auto* part : std::initializer_list<QWidget*>{row.cluster, row.icon, row.label, row.sentence, row.duration,
                                                      row.mute, row.button})
        m_grid->addWidget(part, top + 1, std::exchange(column, column + 2));
    setTabOrder(m_rows.isEmpty() ? m_more : m_rows.last().button, row.mute);
    setTabOrder(row.mute, row.button);
    m_rows.append(row);
}

int AttentionCard::rowsMax() const {
    return (m_clusters.isEmpty() ? kRowsAtFirst : kRowsOfClustersAtFirst) + m_rowsAdded;
}

bool AttentionCard::isMutedRow(qsizetype index) const {
    return m_attention.muted && index == m_shown.size() - 1;
}

void AttentionCard::muteOrUnmute(qsizetype index) {
    const QList<qint64> records = m_shown.value(index).records;
    const QString cluster = m_shown.value(index).place.cluster;
    if (isMutedRow(index)) {
        emit muteWanted(records, 0, cluster);
        return;
    }
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(tr("Mute"));
    const auto offer = [&](const QString& text, std::chrono::milliseconds duration) {
        menu->addAction(text, this, [this, records, duration, cluster] {
            emit muteWanted(records, QDateTime::currentMSecsSinceEpoch() + duration.count(), cluster);
        });
    };
    offer(tr("For an hour"), std::chrono::hours(1));
    offer(tr("For a day"), std::chrono::hours(24));
    menu->addAction(records.size() == 1 ? tr("Until it changes") : tr("Until each one changes"), this,
                    [this, records, cluster] { emit muteWanted(records, Record::kUntilItChanges, cluster); });
    const QWidget* button = m_rows[index].mute;
    menu->popup(button->mapToGlobal(QPoint(0, button->height() + 2)));
}

void AttentionCard::setAttention(const Attention& attention, qint64 nowMs) {
    m_nowMs = nowMs;
    if (std::exchange(m_attention, attention) != attention)
        refresh();
    else
        refreshTimes();
}

void AttentionCard::setNames(const shell::ClusterNames& names) {
    m_names = names;
    refresh();
}

void AttentionCard::setClusters(const QHash<QString, QString>& namesByKey) {
    if (std::exchange(m_clusters, namesByKey) != namesByKey)
        refresh();
}

Tone AttentionCard::tone() const {
    if (!m_attention.problems.isEmpty())
        return m_attention.problems.first().tone;
    return m_attention.unchecked.isEmpty() && !m_attention.muted ? Tone::Good : Tone::Neutral;
}

void AttentionCard::resizeEvent(QResizeEvent* event) {
    Card::resizeEvent(event);
    if (m_showsLabels != hasRoomForLabels())
        refresh();
}

bool AttentionCard::hasRoomForLabels() const {
    constexpr int kWidthMin = 1000;
    return m_clusters.isEmpty() || width() >= theme::scaled(this, kWidthMin);
}

void AttentionCard::refresh() {
    m_showsLabels = hasRoomForLabels();
    m_grid->setColumnMinimumWidth(LabelColumn, m_showsLabels ? kLabelWidthMin - 22 : 0);
    m_grid->setColumnMinimumWidth(SentenceColumn - 1, m_showsLabels ? theme::kPad : 0);
    const QWidget* const focused = isAncestorOf(QApplication::focusWidget()) ? QApplication::focusWidget() : nullptr;
    m_shown = m_attention.problems.mid(0, rowsMax());
    if (m_attention.muted)
        m_shown.append(*m_attention.muted);
    while (m_rows.size() < m_shown.size())
        addRow();
    refreshHeading();
    for (qsizetype i = 0; i < m_rows.size(); ++i)
        refreshRow(i);
    refreshTimes();
    if (focused != nullptr && focused->isHidden())
        setFocus(Qt::OtherFocusReason); // Enter must not press the control that happens to come next.
}

void AttentionCard::refreshHeading() {
    const int count = shell::countOf(m_attention.problems);
    m_icon->set(iconOfTone(tone()), tone());
    m_icon->setVisible(count == 0);
    QString heading = tone() == Tone::Good ? tr("Nothing needs attention") : tr("Not everything could be checked");
    if (count > 0)
        heading = tr("Needs attention");
    else if (m_attention.isChecking)
        heading = tr("Still checking for problems…");
    else if (m_attention.muted)
        heading = tr("All known problems are muted");
    QStringList doubt = m_attention.reasons;
    if (!m_attention.unchecked.isEmpty())
        doubt.prepend(tr("Samsa has not checked %1.").arg(QLocale().createSeparatedList(m_attention.unchecked)));
    m_heading->set(heading, doubt.join(u' '));
    const qsizetype hidden = m_attention.problems.size() - rowsMax();
    const QString unfold = hidden > kRowsAddedMax ? tr("Show more") : tr("Show all %1").arg(count);
    m_more->action()->setText(hidden > 0 ? unfold : tr("Show fewer"));
    m_more->setVisible(m_attention.problems.size() > rowsMax() - m_rowsAdded);
}

void AttentionCard::refreshRow(qsizetype index) {
    const Row& row = m_rows[index];
    const bool isShown = index < m_shown.size();
    const shell::Problem problem = m_shown.value(index);
    for (auto* part : std::initializer_list<QWidget*>{row.line, row.icon, row.sentence})
        part->setVisible(isShown);
    row.label->setVisible(isShown && m_showsLabels);
    const QString cluster = m_clusters.value(problem.place.cluster);
    row.cluster->set(problem.place.cluster, cluster, m_clusters.values());
    row.cluster->setVisible(!cluster.isEmpty());
    row.mute->setVisible(!problem.records.isEmpty());
    row.button->setVisible(!problem.button.isEmpty());
    if (!isShown)
        return;
    const bool isMuted = isMutedRow(index);
    row.icon->set(isMuted ? u"muted"_s : iconOfTone(problem.tone), problem.tone);
    row.label->setText(problem.label);
    row.label->setInk(inkOfTone(problem.tone));
    // Without a start, the sentence also gets the room of the duration.
    const int lastColumn = problem.sinceMs > 0 ? SentenceColumn : DurationColumn;
    m_grid->removeWidget(row.sentence);
    m_grid->addWidget(row.sentence, 2 * static_cast<int>(index) + 1, SentenceColumn, 1,
                      lastColumn - SentenceColumn + 1);
    row.sentence->set(problem.sentence, problem.names, m_names);
    row.sentence->setQuiet(isMuted);
    if (const QString text = isMuted ? tr("Unmute") : tr("Mute"); row.mute->action()->text() != text) {
        row.mute->action()->setText(text);
        row.mute->refresh();
    }
    const QString spoken = cluster.isEmpty() ? problem.sentence : tr("%1: %2").arg(cluster, problem.sentence);
    row.mute->setAccessibleDescription(spoken);
    const auto kind = index == 0 ? theme::ButtonKind::Primary : theme::ButtonKind::Normal;
    row.button->setKind(isMuted ? theme::ButtonKind::Quiet : kind);
    row.button->action()->setText(problem.button);
    row.button->setAccessibleDescription(spoken);
}

void AttentionCard::refreshTimes() {
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        auto* duration = m_rows[i].duration;
        const bool hasStart = i < m_shown.size() && m_shown[i].sinceMs > 0;
        duration->setVisible(hasStart);
        if (!hasStart)
            continue;
        const shell::Problem& problem = m_shown[i];
        const QString start = timeText(
            problem.beganEarlier ? models::problems::roundedUpToMinute(problem.sinceMs) : problem.sinceMs, m_nowMs);
        duration->set(minutesText(m_nowMs - problem.sinceMs),
                      problem.beganEarlier ? tr("It began before %1, when Samsa was not watching.").arg(start)
                                           : QString());
        duration->setToolTip(problem.beganEarlier ? QString() : tr("It began at %1.").arg(start));
    }
}

} // namespace ui::overview
