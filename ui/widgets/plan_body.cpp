#include "ui/widgets/plan_body.h"

#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/command_box.h"
#include "ui/widgets/label.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QPainter>
#include <algorithm>

namespace ui::widgets {
namespace {

using theme::Face;
using theme::Ink;

constexpr qsizetype kPlanRowsMax = 100; ///< Nobody reads more than this, even under Details.
constexpr qsizetype kLinesUnfoldedMax = 12;
constexpr qsizetype kUnharmedUnfoldedMax = 6;
constexpr qsizetype kAssumptionsMax = 8;
constexpr int kPlanNameWidth = 140;
constexpr int kPlanValueWidthMax = 600; ///< A longer value, such as a list of keys, wraps.
constexpr int kPlanIconSize = 14;

class PlanIcon : public QWidget {
public:
    PlanIcon(QString name, Ink ink, QWidget* parent)
        : QWidget(parent)
        , m_name(std::move(name))
        , m_ink(ink) {
        setFixedSize(theme::scaled(this, kPlanIconSize), QFontMetrics(theme::of(this).font(Face::Text)).height());
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        theme::drawIcon(&painter, {0, (height() - width()) / 2, width(), width()}, m_name,
                        theme::of(this).colour(m_ink));
    }

private:
    QString m_name;
    Ink m_ink;
};

class SunkenBox : public QWidget {
public:
    using QWidget::QWidget;

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        const auto& colors = theme::of(this);
        theme::drawBox(&painter, rect(), colors.sunken, colors.sunken, theme::kRadius);
    }
};

PlainLabel* planSentence(const QString& text, QWidget* parent, Ink ink = Ink::Primary, Face face = Face::Text) {
    auto* label = new PlainLabel(text, parent, face, ink);
    label->setWordWrap(true);
    return label;
}

QHBoxLayout* besideIcon(const QString& icon, Ink ink, PlainLabel* label) {
    auto* row = new QHBoxLayout;
    row->setSpacing(theme::kGap);
    row->addWidget(new PlanIcon(icon, ink, label->parentWidget()), 0, Qt::AlignTop);
    row->addWidget(label, 1, Qt::AlignTop);
    return row;
}

QGridLayout* planTable() {
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(theme::kPad);
    grid->setVerticalSpacing(4);
    return grid;
}

/// Draws a line below the last row, and returns the number of the next one.
int nextPlanRow(QGridLayout* grid, QWidget* parent) {
    grid->addWidget(hairline(parent), grid->rowCount(), 0, 1, -1);
    return grid->rowCount();
}

void addRowsLeftOut(QGridLayout* grid, qsizetype rows, QWidget* parent) {
    if (const auto more = static_cast<int>(rows - kPlanRowsMax); more > 0)
        grid->addWidget(new PlainLabel(PlanBody::tr("and %n more", nullptr, more), parent, Face::Small, Ink::Secondary),
                        grid->rowCount(), 0);
}

QGridLayout* linesTable(const QList<PlanLine>& lines, const PlanText& plan, QWidget* parent) {
    enum Column { What, Before, Arrow, After, Note };
    auto* grid = planTable();
    const auto add = [&](const QString& text, int row, Column column, Ink ink, Face face = Face::Text) {
        auto* label = new PlainLabel(text, parent, face, ink);
        if (plan.isNarrow)
            label->setWordWrap(true);
        else if (column >= After && label->sizeHint().width() > theme::scaled(parent, kPlanValueWidthMax)) {
            label->setWordWrap(true);
            label->setMinimumWidth(theme::scaled(parent, kPlanValueWidthMax) * 2 / 3);
        } else if (column != Note) // A long text must not take the room of the other columns.
            label->setMinimumWidth(std::min(label->sizeHint().width(), kPlanNameWidth));
        grid->addWidget(label, row, column);
    };
    // Something new has no values before, and a column of dashes would say nothing.
    const bool isNew = std::ranges::all_of(lines, [](const PlanLine& line) { return line.before.isEmpty(); });
    add(PlanBody::tr("What"), 0, What, Ink::Tertiary, Face::SmallMedium);
    if (!isNew)
        add(PlanBody::tr("Before"), 0, Before, Ink::Tertiary, Face::SmallMedium);
    add(isNew ? PlanBody::tr("New") : PlanBody::tr("After"), 0, After, Ink::Tertiary, Face::SmallMedium);
    if (plan.isNarrow) {
        grid->setHorizontalSpacing(theme::kGap);
        grid->setColumnStretch(What, 1);
        grid->setColumnStretch(Before, isNew ? 0 : 1);
        grid->setColumnStretch(After, isNew ? 2 : 1);
    } else {
        grid->setColumnMinimumWidth(What, kPlanNameWidth);
        grid->setColumnStretch(Note, 1);
    }
    for (const auto& line : lines.mid(0, kPlanRowsMax)) {
        const int row = nextPlanRow(grid, parent);
        add(line.what, row, What, Ink::Primary);
        if (!isNew) {
            add(line.before.isEmpty() ? QStringLiteral("\u2013") : line.before, row, Before, Ink::Primary);
            const bool isMirrored = parent->layoutDirection() == Qt::RightToLeft;
            grid->addWidget(
                new PlanIcon(isMirrored ? QStringLiteral("back") : QStringLiteral("forward"), Ink::Tertiary, parent),
                row, Arrow);
        }
        if (line.after.isEmpty())
            add(plan.destructive ? PlanBody::tr("deleted") : PlanBody::tr("removed"), row, After, Ink::Bad);
        else
            add(line.after, row, After, line.after == line.before ? Ink::Secondary : Ink::Primary);
        if (!line.note.isEmpty())
            add(line.note, row, Note, Ink::Secondary);
    }
    addRowsLeftOut(grid, lines.size(), parent);
    return grid;
}

QGridLayout* partiesTable(const QString& title, const QList<PlanParty>& parties, bool isNarrow, QWidget* parent) {
    auto* grid = planTable();
    grid->addWidget(new PlainLabel(title, parent, Face::Strong), 0, 0, 1, 2);
    grid->setColumnMinimumWidth(0, isNarrow ? 2 * kPlanNameWidth / 3 : kPlanNameWidth);
    grid->setColumnStretch(1, 1);
    for (const auto& party : parties.mid(0, kPlanRowsMax)) {
        const int row = nextPlanRow(grid, parent);
        auto* name = (new PlainLabel(party.name, parent))->shrinkable();
        name->setMaximumWidth(theme::scaled(parent, (isNarrow ? 1 : 2) * kPlanNameWidth));
        grid->addLayout(besideIcon(party.icon, Ink::Secondary, name), row, 0);
        grid->addWidget(planSentence(party.effect, parent, party.isHarmed ? Ink::Warn : Ink::Secondary), row, 1);
    }
    addRowsLeftOut(grid, parties.size(), parent);
    return grid;
}

/// Those who are harmed come first, and are never folded away.
std::pair<QList<PlanParty>, QList<PlanParty>> unfoldedAndFolded(QList<PlanParty> parties) {
    const auto unharmed = std::ranges::stable_partition(parties, &PlanParty::isHarmed);
    const qsizetype shown = unharmed.begin() - parties.begin() + kUnharmedUnfoldedMax;
    return {parties.mid(0, shown), parties.mid(shown)};
}

QWidget* copyChoice(const PlanText& plan, QWidget* parent) {
    auto* box = new SunkenBox(parent);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(12, 10, 12, 10);
    column->setSpacing(2);
    auto* keep = new QCheckBox(plan.copyTitle, box);
    keep->setChecked(plan.keepsCopy);
    keep->setAccessibleDescription(plan.copyNote);
    QObject::connect(keep, &QCheckBox::toggled, box, plan.setKeepsCopy);
    column->addWidget(keep);
    auto* note = planSentence(plan.copyNote, box, Ink::Secondary);
    auto* indented = new QHBoxLayout;
    indented->addSpacing(keep->style()->pixelMetric(QStyle::PM_IndicatorWidth) +
                         keep->style()->pixelMetric(QStyle::PM_CheckBoxLabelSpacing));
    indented->addWidget(note, 1);
    column->addLayout(indented);
    return box;
}

void addPlanCommand(const QString& title, const QString& command, QVBoxLayout* column) {
    if (command.isEmpty())
        return;
    column->addWidget(new PlainLabel(title, column->parentWidget(), Face::SmallMedium, Ink::Secondary));
    column->addWidget(new CommandBox(command, column->parentWidget()));
}

QWidget* foldedParts(const PlanText& plan, QWidget* parent) {
    auto* folded = new QWidget(parent);
    auto* column = new QVBoxLayout(folded);
    column->setContentsMargins({});
    column->setSpacing(theme::kGap);
    for (const auto& text : plan.details)
        column->addWidget(planSentence(text, folded));
    if (plan.lines.size() > kLinesUnfoldedMax)
        column->addLayout(linesTable(plan.lines.mid(kLinesUnfoldedMax), plan, folded));
    if (const auto others = unfoldedAndFolded(plan.affected).second; !others.isEmpty())
        column->addLayout(partiesTable(PlanBody::tr("Who else is affected"), others, plan.isNarrow, folded));
    if (!plan.assumptions.isEmpty()) {
        QStringList shown = plan.assumptions.mid(0, kAssumptionsMax);
        if (const auto more = static_cast<int>(plan.assumptions.size() - kAssumptionsMax); more > 0)
            shown.append(PlanBody::tr("and %n more", nullptr, more));
        column->addWidget(
            new PlainLabel(PlanBody::tr("Checked again before applying"), folded, Face::SmallMedium, Ink::Secondary));
        column->addWidget(planSentence(shown.join(u'\n'), folded));
    }
    addPlanCommand(PlanBody::tr("With the samsa command"), plan.samsaCommand, column);
    if (plan.command != plan.samsaCommand)
        addPlanCommand(plan.samsaCommand.isEmpty()        ? PlanBody::tr("Command-line equivalent")
                       : plan.command.startsWith(u"curl") ? PlanBody::tr("With curl")
                                                          : PlanBody::tr("With Kafka's tools"),
                       plan.command, column);
    return folded;
}

} // namespace

PlanBody::PlanBody(QWidget* parent)
    : QWidget(parent) {
    (new QVBoxLayout(this))->setContentsMargins({});
}

void PlanBody::setPlan(const PlanText& plan) {
    delete m_content;
    m_content = new QWidget(this);
    auto* column = new QVBoxLayout(m_content);
    column->setContentsMargins({});
    column->setSpacing(12);
    if (!plan.headline.isEmpty())
        column->addWidget(planSentence(plan.headline, m_content, Ink::Primary, Face::Title));
    if (!plan.lines.isEmpty())
        column->addLayout(linesTable(plan.lines.mid(0, kLinesUnfoldedMax), plan, m_content));
    if (const auto more = static_cast<int>(plan.lines.size() - kLinesUnfoldedMax); more > 0)
        column->addWidget(planSentence(tr("The list continues under Details with %n more line(s).", nullptr, more),
                                       m_content, Ink::Secondary, Face::Small));
    const QString warning = QStringLiteral("warning");
    for (const auto& harm : plan.harms)
        column->addLayout(besideIcon(warning, Ink::Bad, planSentence(harm.text, m_content, Ink::Bad, Face::Strong)));
    for (const auto& text : plan.losses)
        column->addLayout(besideIcon(warning, Ink::Bad, planSentence(text, m_content, Ink::Bad, Face::Strong)));
    for (const auto& text : plan.warnings)
        column->addLayout(besideIcon(warning, Ink::Warn, planSentence(text, m_content, Ink::Warn)));
    if (!plan.affected.isEmpty())
        column->addLayout(partiesTable(plan.affectedTitle.isEmpty() ? tr("Who is affected") : plan.affectedTitle,
                                       unfoldedAndFolded(plan.affected).first, plan.isNarrow, m_content));
    if (!plan.consequences.isEmpty()) {
        auto* together = new QVBoxLayout;
        together->setSpacing(4);
        for (const auto& text : plan.consequences)
            together->addWidget(planSentence(text, m_content));
        column->addLayout(together);
    }
    if (!plan.undo.isEmpty())
        column->addWidget(planSentence(plan.undo, m_content, Ink::Secondary));
    if (plan.setKeepsCopy)
        column->addWidget(copyChoice(plan, m_content));
    addDetails(plan, column);
    layout()->addWidget(m_content);
    m_content->show();
}

void PlanBody::addDetails(const PlanText& plan, QVBoxLayout* column) {
    auto* toggle = new QAction(tr("Details"), m_content);
    auto* button = (new Button(toggle, theme::ButtonKind::Quiet, m_content))->small();
    QWidget* folded = foldedParts(plan, m_content);
    if (folded->layout()->count() == 0) {
        delete button;
        delete folded;
        return;
    }
    const auto follow = [this, button, folded] {
        const bool isMirrored = layoutDirection() == Qt::RightToLeft;
        button->setIcon(theme::icon(m_showsDetails ? QStringLiteral("chevron-down")
                                    : isMirrored   ? QStringLiteral("chevron-left")
                                                   : QStringLiteral("chevron-right")));
        button->setAccessibleDescription(m_showsDetails ? tr("Expanded") : tr("Collapsed"));
        folded->setVisible(m_showsDetails);
    };
    connect(toggle, &QAction::triggered, folded, [this, follow] {
        m_showsDetails = !m_showsDetails;
        follow();
    });
    column->addWidget(button, 0, Qt::AlignLeading);
    column->addWidget(folded);
    follow();
}

} // namespace ui::widgets
