#include "ui/trace/story_pane.h"

#include "models/base/flag_hints.h"
#include "models/base/moment.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"

#include <QDateTime>

namespace ui::trace {

using namespace Qt::StringLiterals;

QStringList scopeOf(const models::search::TraceOrder& order) {
    QStringList sentences;
    if (!order.topics.isEmpty())
        sentences.append(StoryPane::tr("The trace covers only %1.").arg(order.topics.join(u", ")));
    if (order.times.fromMs)
        sentences.append(StoryPane::tr("The trace begins at %1.").arg(models::momentText(*order.times.fromMs)));
    if (order.times.untilMs)
        sentences.append(StoryPane::tr("The trace ends at %1.").arg(models::momentText(*order.times.untilMs)));
    return sentences;
}

WordedStory::WordedStory(const Traced& traced, qsizetype row, const QString& cluster)
    : id(traced.order.ids.value(row)) {
    constexpr qsizetype kGapsMax = 3;
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    models::trace::Story story = traced.story;
    if (traced.isList()) {
        story = models::trace::storyOfRow(traced.story, traced.list.rows[row]);
        models::trace::addReaders(story, traced.groups.get());
        if (story.steps.isEmpty())
            summary = traced.list.notes.join(u' ');
    } else {
        const QStringList limits = story.steps.isEmpty() ? scopeOf(traced.order) : QStringList();
        summary = (limits + QStringList{models::trace::summary(story, nowMs)} + story.notes).join(u' ');
        if (!story.gaps.isEmpty())
            gaps = StoryPane::tr("What is missing: %1.")
                       .arg(models::withoutFlagHints(story.gaps.mid(0, kGapsMax).join(u"; ")));
    }
    headline = models::trace::headline(story, nowMs);
    decisive = models::trace::decisiveStep(story);
    stop = models::trace::stopOf(story);
    QList<models::search::TraceHit> hits;
    for (const auto& line : models::trace::linesOf(story, id, nowMs)) {
        const auto& step = story.steps.at(line.step);
        const QString partition = QString::number(step.hit.record.partition);
        const QString offset = QString::number(step.hit.record.offset);
        places.append({cluster, u"messages"_s, step.hit.topic, {{u"partition"_s, partition}, {u"offset"_s, offset}}});
        std::pair<QString, shell::Location> link;
        if (!line.waitingGroup.isEmpty())
            link = {StoryPane::tr("Open the group"), {cluster, u"groups"_s, line.waitingGroup, {}}};
        else if (step.isSent())
            link = {StoryPane::tr("Open History"), {cluster, u"audit"_s, {}, {}}};
        else if (step.kind == models::trace::Step::Kind::DeadLetter && step.failure)
            link = {StoryPane::tr("Open the dead letter"),
                    {cluster, u"deadletters"_s, step.hit.topic, {{u"selected"_s, partition + u':' + offset}}}};
        rows.append({line, step.kind, link.first});
        links.append(link.second);
        if (line.waitingGroup.isEmpty()) {
            hits.append(step.hit);
            evidence.messages.append({step.hit.topic, step.hit.record, step.hit.decoders,
                                      line.title == step.hit.topic ? QString() : line.title});
        }
    }
    if (!traced.isList())
        further = models::trace::furtherIds(hits, id);
    evidence.sentences =
        QStringList{StoryPane::tr("This is the trace of %1.").arg(id), headline, gaps} + scopeOf(traced.order);
    evidence.sentences.removeAll(QString());
    evidence.table = StoryView::tableOf(story, rows);
    evidence.sought = {id};
}

StoryPane::StoryPane(QWidget* parent)
    : QWidget(parent)
    , m_id(new widgets::PlainLabel({}, this, theme::Face::Mono))
    , m_headline(new widgets::PlainLabel({}, this, theme::Face::Title))
    , m_summary(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary))
    , m_gaps(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Warn))
    , m_head(new QVBoxLayout)
    , m_steps(new StoryView(this)) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    m_head->setContentsMargins(theme::kPad, theme::kPad * 3 / 4, theme::kPad, theme::kPad * 3 / 4);
    m_head->setSpacing(theme::kGap / 2);
    m_head->addWidget(m_id->shrinkable());
    for (auto* label : {m_headline, m_summary, m_gaps}) {
        label->setWordWrap(true);
        m_head->addWidget(label);
    }
    column->addLayout(m_head);
    column->addWidget(widgets::hairline(this));
    column->addWidget(m_steps, 1);
    connect(m_steps, &StoryView::currentKeyChanged, this, [this](const QString& key) {
        if (m_story && !key.isEmpty() && key.toInt() < m_story->places.size())
            emit stepSelected(m_story->places[key.toInt()]);
    });
    connect(m_steps, &StoryView::rowActivated, this,
            [this](const QString& key) { emit placeChosen(m_story->places.value(key.toInt())); });
    connect(m_steps, &StoryView::linkChosen, this, [this](int row) { emit placeChosen(m_story->links.value(row)); });
}

void StoryPane::addButton(QWidget* button) {
    m_head->addWidget(button, 0, Qt::AlignLeading);
}

void StoryPane::setStory(const std::shared_ptr<const WordedStory>& story) {
    const bool keepsStep = story && m_story && story->id == m_story->id && story->places == m_story->places;
    m_story = story;
    if (auto* further = std::exchange(m_further, nullptr)) { // One of its buttons may have led here.
        further->hide();
        further->deleteLater();
    }
    if (!keepsStep)
        m_steps->setStory({}, {});
    if (!story)
        return;
    const bool isRow = story->summary.isEmpty();
    m_headline->setFace(isRow ? theme::Face::Strong : theme::Face::Title);
    for (const auto& [label, text] : {std::pair(m_id, isRow || story->rows.isEmpty() ? story->id : QString()),
                                      std::pair(m_headline, story->headline), std::pair(m_summary, story->summary),
                                      std::pair(m_gaps, story->gaps)}) {
        label->setText(text);
        label->setVisible(!text.isEmpty());
    }
    m_steps->setStory(story->rows, story->evidence.table);
    if (!keepsStep)
        m_steps->selectKey(QString::number(story->decisive));
    if (!isRow)
        offerIds();
}

void StoryPane::offerIds() {
    constexpr int kGap = 6, kCharactersMax = 48;
    if (m_story->further.isEmpty())
        return;
    m_further = new QWidget(this);
    auto* column = new QVBoxLayout(m_further);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(widgets::hairline(m_further));
    auto* buttons = new QWidget(m_further);
    column->addWidget(buttons);
    buttons->setLayout(new widgets::FlowLayout(kGap));
    buttons->setContentsMargins(theme::kPad, theme::kGap, theme::kPad, theme::kGap);
    auto* label = new widgets::PlainLabel(tr("Also trace"), buttons, theme::Face::Text, theme::Ink::Secondary);
    buttons->layout()->addWidget(label);
    for (const auto& [name, ids] : m_story->further) {
        QString text = ids.size() == 1 ? QString(name + u' ' + ids.first())
                                       : tr("all %1 of %2").arg(models::format::count(ids.size()), name);
        if (text.size() > kCharactersMax)
            text = text.left(kCharactersMax) + u'…';
        auto* follow =
            widgets::localAction(m_further, text.replace(u'&', u"&&"_s), [this, next = ids] { emit idsChosen(next); });
        auto* button = (new widgets::Button(follow, theme::ButtonKind::Normal, buttons))->small();
        label->setMinimumHeight(button->sizeHint().height());
        buttons->layout()->addWidget(button);
    }
    layout()->addWidget(m_further);
}

} // namespace ui::trace
