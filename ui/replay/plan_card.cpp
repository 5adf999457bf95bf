#include "ui/replay/plan_card.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/replay/copy_text.h"
#include "models/replay/edit_preview.h"
#include "ui/replay/form_parts.h"
#include "ui/theme/style.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"

#include <QPainter>
#include <QScopeGuard>
#include <QScrollArea>

namespace ui::replay {

using namespace Qt::StringLiterals;
using models::replay::Finding;
using models::replay::Prepared;
namespace format = models::format;

namespace {

/// It takes the focus so that the keyboard can scroll it, and shows when it has it.
class PlanScroll : public QScrollArea {
public:
    explicit PlanScroll(QWidget* parent)
        : QScrollArea(parent) {
        setViewportMargins(theme::kFocusRing, theme::kFocusRing, theme::kFocusRing, theme::kFocusRing);
        setFocusPolicy(Qt::TabFocus);
        widgets::setAccessibleRole(this, QAccessible::Grouping);
    }

protected:
    bool event(QEvent* event) override {
        const bool handled = QScrollArea::event(event);
        if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut) {
            update();
        } else if (event->type() == QEvent::Paint && hasFocus()) {
            QPainter painter(this);
            theme::drawFocusRing(&painter, viewport()->geometry(), theme::of(this));
        }
        return handled;
    }
};

/// The content must be complete, because widgets that are added to a visible one appear only later.
void replaceContent(QScrollArea* area, QWidget* content) {
    area->setWidget(content);
    content->setAutoFillBackground(false);
}

} // namespace

PlannedCount countOf(const QList<Prepared>& parts) {
    PlannedCount count;
    qint64 guessed = 0;
    bool hasGuess = false;
    for (const auto& part : parts) {
        const bool isNewImport = !part.order.file.isEmpty() && !part.earlier;
        const auto exact = isNewImport ? std::optional(part.source.file.messages) : part.messagesLeft;
        const qint64 limit = part.order.options.limit;
        const qint64 most = exact.value_or(limit > 0 ? std::min(limit, part.offsetsLeft()) : part.offsetsLeft());
        count.messages += most;
        count.isExact = count.isExact && (exact || most == 0);
        guessed += part.messagesGuess.value_or(most);
        hasGuess = hasGuess || part.messagesGuess;
        const qint64 bytes = isNewImport ? part.source.file.bytes : most == 0 ? 0 : part.bytesGuess();
        count.bytes = bytes < 0 || count.bytes < 0 ? -1 : count.bytes + bytes;
    }
    if (hasGuess)
        count.guess = guessed;
    return count;
}

PlanCard::PlanCard(QWidget* parent)
    : Card(tr("Plan"), {}, parent)
    , m_scroll(new PlanScroll(this))
    , m_footer(new QVBoxLayout) {
    keepNoteInHead();
    head()->setContentsMargins(theme::kPad, theme::kGap, theme::kPad, theme::kGap);
    m_scroll->setAccessibleName(tr("Plan"));
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setWidgetResizable(true);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->viewport()->setAutoFillBackground(false);
    body()->setContentsMargins(1, 0, 1, 1);
    body()->setSpacing(0);
    body()->addWidget(m_scroll, 1);
    body()->addWidget(widgets::hairline(this));
    m_footer->setContentsMargins(theme::kPad, theme::kGap, theme::kPad, theme::kGap);
    m_footer->setSpacing(theme::kGap);
    body()->addLayout(m_footer);
    showReason({}, theme::Ink::Secondary);
}

void PlanCard::clear() {
    m_content = new QWidget;
    auto* column = new QVBoxLayout(m_content);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addStretch(1);
    m_steps = 0;
    setNote(tr("updates as you type"));
}

QVBoxLayout* PlanCard::addBlock() {
    auto* column = static_cast<QVBoxLayout*>(m_content->layout());
    const bool isFirst = column->count() == 1;
    if (!isFirst)
        column->insertWidget(column->count() - 1, widgets::hairline(m_content));
    auto* block = new QVBoxLayout;
    block->setContentsMargins(theme::kPad, isFirst ? 0 : theme::kPad, theme::kPad, theme::kPad);
    block->setSpacing(theme::kGap);
    column->insertLayout(column->count() - 1, block);
    return block;
}

void PlanCard::showReason(const QString& reason, theme::Ink ink) {
    clear();
    addBlock()->addWidget(wrappedLabel(reason, m_content, theme::Face::Text, ink));
    replaceContent(m_scroll, m_content);
}

void PlanCard::markOutdated(const QString& note) {
    setNote(note);
    for (auto* label : m_content->findChildren<widgets::PlainLabel*>())
        label->setInk(theme::Ink::Tertiary);
}

void PlanCard::showPlan(const QList<Prepared>& parts, const QString& source, const QString& target,
                        const QString& refusal) {
    clear();
    const auto show = qScopeGuard([this] { replaceContent(m_scroll, m_content); });
    addHeadline(parts, source, target);
    const auto findings = models::replay::findingsOf(parts);
    const auto addFindings = [&](QVBoxLayout* block, Finding::Level level, const QString& icon, theme::Ink ink) {
        for (const auto& finding : findings)
            if (finding.level == level)
                addRemark(block, icon, ink, finding.text);
    };
    // What stops the plan comes first and then the warnings, so that both are seen without scrolling.
    const bool isBlocked = std::ranges::any_of(parts, &Prepared::blocked);
    if (isBlocked)
        addFindings(addBlock(), Finding::Level::Blocker, u"failed"_s, theme::Ink::Bad);
    else if (!refusal.isEmpty())
        addRemark(addBlock(), u"failed"_s, theme::Ink::Bad, refusal);
    if (std::ranges::count(findings, Finding::Level::Warning, &Finding::level) > 0)
        addFindings(addBlock(), Finding::Level::Warning, u"warning"_s, theme::Ink::Warn);
    if (isBlocked || !refusal.isEmpty())
        return;
    addSteps(parts, source, target);
    auto* block = addBlock();
    const Prepared& first = parts.first();
    const bool isAcross = first.order.file.isEmpty() && !first.withinCluster;
    if (isAcross)
        addRemark(block, u"check"_s, theme::Ink::Good, tr("Nothing changes on %1.").arg(source));
    if (!models::replay::rulesOf(parts).isEmpty())
        addRemark(block, u"check"_s, theme::Ink::Good, tr("If masking fails, the copy stops."));
    addRemark(block, u"check"_s, theme::Ink::Good,
              isAcross ? tr("Will be recorded in both clusters’ audit logs.")
                       : tr("Will be recorded in the audit log."));
    addFindings(block, Finding::Level::Note, u"info"_s, theme::Ink::Secondary);
}

void PlanCard::addHeadline(const QList<Prepared>& parts, const QString& source, const QString& target) {
    const auto& order = parts.first().order;
    const PlannedCount count = countOf(parts);
    const int many = widgets::many(count.messages);
    auto* block = addBlock();
    auto* headline =
        wrappedLabel((count.isExact ? tr("%1 message(s)", nullptr, many) : tr("At most %1 message(s)", nullptr, many))
                         .arg(format::count(count.messages)),
                     m_content, theme::Face::Figure, theme::Ink::Primary);
    block->addWidget(headline);
    QStringList details;
    if (count.guess)
        details << tr("about %1 match, judging by the first ones").arg(format::count(*count.guess));
    if (count.bytes > 0)
        details << tr("about %1").arg(format::bytes(count.bytes));
    if (order.messagesPerSecond > 0)
        details << tr("about %1")
                       .arg(format::duration(count.guess.value_or(count.messages) * 1000 / order.messagesPerSecond));
    if (!details.isEmpty())
        block->addWidget(wrappedLabel(details.join(u", "), m_content));
    if (const QString field = order.options.distinct; !field.isEmpty()) {
        std::optional<qint64> duplicates = 0;
        for (const auto& part : parts)
            duplicates = duplicates && part.duplicates ? std::optional(*duplicates + *part.duplicates) : std::nullopt;
        block->addWidget(wrappedLabel(
            duplicates ? tr("%Ln duplicate(s) by %1 left out", nullptr, widgets::many(*duplicates)).arg(field)
                       : tr("Duplicates by %1 will be left out").arg(field),
            m_content));
    }

    QStringList from, to;
    for (const auto& part : parts) {
        from << part.order.sourceTopic;
        to += order.edits && order.edits->toOriginal ? part.editPreview->topics.keys()
                                                     : QStringList(part.order.targetTopic);
    }
    auto* ends = new QGridLayout;
    ends->setColumnStretch(1, 1);
    ends->setHorizontalSpacing(theme::kGap);
    ends->setVerticalSpacing(theme::kGap / 2);
    const auto addEnd = [&](const QString& title, const QString& cluster, const QStringList& topics) {
        const int row = ends->count() / 2;
        const QString names = models::changes::someOf(topics);
        ends->addWidget(new widgets::PlainLabel(title, m_content, theme::Face::Text, theme::Ink::Secondary), row, 0,
                        Qt::AlignTop);
        ends->addWidget(wrappedLabel(cluster.isEmpty() ? names : tr("%1 on %2").arg(names, cluster), m_content,
                                     theme::Face::Text, theme::Ink::Primary),
                        row, 1);
    };
    addEnd(tr("From"), order.file.isEmpty() ? source : QString(), from);
    addEnd(tr("To"), target, to);
    block->addLayout(ends);
}

void PlanCard::addSteps(const QList<Prepared>& parts, const QString& source, const QString& target) {
    const Prepared& first = parts.first();
    const auto& order = first.order;
    auto* block = addBlock();
    block->setSpacing(theme::kPad);
    qint64 offsets = 0, arrived = 0, tried = 0;
    QStringList placements;
    for (const auto& part : parts) {
        if (part.newTopic)
            addStep(block, tr("Create %1 on %2").arg(part.order.targetTopic, target),
                    models::replay::describeNewTopic(part));
        offsets += part.offsetsLeft();
        arrived += part.earlier ? part.earlier->tally.sent : 0;
        tried += part.earlier || part.newTopic ? 0 : part.order.alreadySent.size();
        placements << models::replay::describePlacement(part.order);
    }
    placements.removeDuplicates();
    const auto schemas = models::replay::schemaStepsOf(parts);
    if (const auto added = static_cast<int>(std::ranges::count_if(schemas, &models::replay::SchemaStep::isNew));
        added > 0)
        addStep(block, tr("Register %n schema(s) on %1", nullptr, added).arg(target),
                models::replay::describeNewSchemas(schemas).join(u"; "));

    QStringList reading;
    if (first.earlier)
        reading << tr("Continues after %1 message(s) that arrived earlier.", nullptr, widgets::many(arrived))
                       .arg(format::count(arrived));
    if (tried > 0)
        reading << tr("The messages that you tried are left out.");
    if (std::ranges::any_of(parts, [](const Prepared& part) { return part.order.needsSelection; }))
        reading << tr("Up to %1 messages are searched first.").arg(format::count(offsets));
    reading << (order.file.isEmpty() ? tr("Committed messages only. No group offsets move.")
                                     : models::replay::describe(first.source.file));
    addStep(block, tr("Read from %1").arg(order.file.isEmpty() ? source : order.sourceTopic), reading.join(u' '));

    if (const auto rules = models::replay::rulesOf(parts); !rules.isEmpty()) {
        QString detail = tr("Before anything is written.");
        if (std::ranges::count(rules, models::masking::Method::Pseudonym, &models::masking::Rule::method) > 0)
            detail += u' ' + tr("Equal values get equal pseudonyms, so joins still work.");
        addStep(block, tr("Mask %n field(s)", nullptr, static_cast<int>(rules.size())), detail);
    }
    if (order.edits && !order.edits->list.isEmpty()) {
        QStringList edits;
        for (const auto& edit : order.edits->list)
            edits << models::replay::toText(edit);
        addStep(block, tr("Change every message"), edits.join(u"; "));
    }
    if (const auto& file = first.source.file; file.encoder)
        addStep(block, tr("Encode"), (file.valueEncoding + u'\n' + file.keyEncoding).trimmed());
    QStringList writing{tr("Partitions: %1.").arg(placements.join(u"; "))};
    if (!schemas.isEmpty())
        writing << tr("Schema IDs are rewritten.");
    if (!order.options.keepTimestamps)
        writing << tr("Timestamps are the time of sending.");
    if (!order.options.keepHeaders)
        writing << tr("Headers are dropped, except those that name a schema.");
    if (order.edits && order.edits->toOriginal)
        writing << tr("The error headers are left out, and the dead letters stay.");
    addStep(block, tr("Write to %1").arg(target), writing.join(u' '));
}

void PlanCard::addStep(QVBoxLayout* block, const QString& title, const QString& detail) {
    auto* step = new QGridLayout;
    step->setColumnStretch(1, 1);
    step->setColumnMinimumWidth(0, theme::kPad);
    step->setHorizontalSpacing(theme::kGap);
    step->setVerticalSpacing(0);
    step->addWidget(
        new widgets::PlainLabel(QString::number(++m_steps), m_content, theme::Face::Medium, theme::Ink::Tertiary), 0, 0,
        Qt::AlignTop | Qt::AlignHCenter);
    step->addWidget(wrappedLabel(title, m_content, theme::Face::Text, theme::Ink::Primary), 0, 1);
    step->addWidget(wrappedLabel(detail, m_content, theme::Face::Small), 1, 1);
    block->addLayout(step);
}

void PlanCard::addRemark(QVBoxLayout* block, const QString& icon, theme::Ink ink, const QString& text) {
    auto* row = new QHBoxLayout;
    row->setSpacing(theme::kGap);
    row->addWidget(iconMark(icon, ink, m_content), 0, Qt::AlignTop);
    const bool isQuiet = ink == theme::Ink::Secondary;
    row->addWidget(wrappedLabel(text, m_content, isQuiet ? theme::Face::Small : theme::Face::Text,
                                isQuiet ? ink : theme::Ink::Primary),
                   1);
    block->addLayout(row);
}

} // namespace ui::replay
