#include "ui/sql/trace_page.h"

#include "models/base/task.h"
#include "models/base/typed_words.h"
#include "models/masking/cluster_masks.h"
#include "models/session/cluster_session.h"
#include "ui/query/chosen_decoding.h"
#include "ui/shell/error_text.h"
#include "ui/sql/trace_steps.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QLineEdit>

namespace ui::sql {

using namespace Qt::StringLiterals;

struct TracePage::Story {
    models::PlainTable steps;
    QList<std::pair<QString, QString>> further;
    QList<shell::Location> places;
    QStringList gaps;
    qint64 insideWords = 0;
    models::search::TraceProgress progress;
};

TracePage::TracePage(shell::PageContext& context, const models::session::ClusterSession* session,
                     models::changes::ChangeService* changes, models::masking::ClusterMasks* masks, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_changes(changes)
    , m_card(new widgets::Card(tr("Timeline"), {}, this))
    , m_gaps(new widgets::PlainLabel({}, m_card, theme::Face::Text, theme::Ink::Warn))
    , m_steps(new widgets::PlainTableView(tr("Timeline"), stepsOf({}, nullptr),
                                          {{u"time"_s, 185},
                                           {u"delay"_s, 90},
                                           {u"topic"_s, 110},
                                           {u"mark"_s, 100},
                                           {u"matched"_s, 130},
                                           {u"passed"_s, 110},
                                           {u"waiting"_s, 135}},
                                          u"value"_s, m_card))
    , m_stack(new widgets::StateStack(m_steps, m_card)) {
    m_run = context.actions().add({.id = u"trace.run"_s,
                                   .text = tr("Trace"),
                                   .key = QKeySequence(u"Ctrl+Return"_s),
                                   .context = u"trace"_s,
                                   .explanation = tr("Search the topics for this ID"),
                                   .run = [this] { run(); }},
                                  this);
    m_stop = context.actions().add({.id = u"trace.stop"_s,
                                    .text = tr("Stop"),
                                    .key = QKeySequence(u"Ctrl+."_s),
                                    .context = u"trace"_s,
                                    .explanation = tr("Show what has been found so far"),
                                    .run = [this] { m_running->stop(); }},
                                   this);
    m_gaps->setWordWrap(true);
    auto* line = new QHBoxLayout;
    line->setContentsMargins(theme::kPad, 0, theme::kPad, 0);
    line->addWidget(m_gaps);
    m_card->body()->addLayout(line);
    m_stack->state()->asSecond();
    m_card->fill(m_stack);
    m_value = new widgets::PlainLabel({}, m_card, theme::Face::Mono, theme::Ink::Secondary);
    m_value->setWordWrap(true);
    m_value->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_value->setContentsMargins(theme::kPad, theme::kGap, theme::kPad, theme::kGap);
    m_card->body()->addWidget(m_value);
    connect(m_steps, &widgets::TableView::currentKeyChanged, this, [this] {
        const QModelIndex current = m_steps->currentIndex();
        // JSON has no blanks at which a line could break.
        m_value->setText(current.siblingAtColumn(m_steps->model()->columnCount() - 1)
                             .data()
                             .toString()
                             .replace(u",\""_s, u", \""_s));
        m_value->setVisible(current.isValid());
    });
    auto* page = widgets::pageLayout(this);
    page->addLayout(makeForm());
    page->addWidget(m_card, 1);
    connect(m_steps, &widgets::TableView::rowActivated, this,
            [this](const QString& key) { this->context().goInNewTab(m_places.value(key.toInt())); });
    if (masks != nullptr) // Steps must not stay on screen once they may hold something that is masked.
        connect(masks, &models::masking::ClusterMasks::changed, this, &TracePage::clear);
    context.onTick(this, [this] {
        if (const auto progress = m_running ? m_running->progress() : models::search::TraceProgress();
            progress.topics > 0)
            m_card->setNote(tr("Topics searched: %1 of %2.").arg(progress.topicsDone).arg(progress.topics));
    });
    clear();
}

TracePage::~TracePage() {
    if (m_running)
        m_running->stop();
}

QLayout* TracePage::makeForm() {
    auto* form = widgets::cardRow();
    for (const auto& [key, name, hint, stretch] : {std::tuple{u"text"_s, tr("ID"), tr("Order number or trace ID"), 3},
                                                   {u"topics"_s, tr("Topics"), tr("All topics, or shop.*"), 2},
                                                   {u"since"_s, tr("Since"), tr("Such as 2 h ago"), 2}}) {
        auto* field = m_fields[key] = new QLineEdit(this);
        field->setAccessibleName(name);
        field->setPlaceholderText(hint);
        form->addWidget(new widgets::PlainLabel(name, this));
        form->addWidget(field, stretch);
        connect(field, &QLineEdit::returnPressed, m_run, &QAction::trigger);
    }
    return form;
}

void TracePage::open(const shell::Location& place) {
    if (place.view.isEmpty() || place == location())
        return;
    for (const auto& [key, field] : m_fields.asKeyValueRange())
        field->setText(place.view.value(key));
    place.view.value(u"do"_s) == u"run" ? run() : clear();
}

shell::Location TracePage::location() const {
    shell::Location place{m_session->key(), u"trace"_s, {}, {}};
    for (const auto& [key, field] : m_fields.asKeyValueRange())
        if (!field->text().isEmpty())
            place.view.insert(key, field->text());
    return place;
}

shell::PageHeader TracePage::header() const {
    return {.title = tr("Trace"), .actions = {m_stop, m_run}, .primary = m_run};
}

QWidget* TracePage::firstFocus() {
    return m_fields.value(u"text"_s);
}

void TracePage::clear() {
    m_value->clear();
    m_value->hide();
    if (const auto running = std::exchange(m_running, nullptr))
        running->stop();
    m_stop->setRefusal(tr("No search is running"));
    m_certainty = {};
    m_gaps->hide();
    m_card->setNote({});
    m_steps->setRows({});
    if (auto* further = std::exchange(m_further, nullptr)) { // One of its buttons may have led here.
        further->hide();
        further->deleteLater();
    }
    m_stack->state()->showEmpty(
        tr("Trace an ID through your topics"),
        tr("Samsa searches keys, headers and decoded values, and shows the messages in time order."), nullptr,
        u"search"_s);
    m_stack->showState();
    emit headerChanged();
}

void TracePage::run() {
    clear();
    emit locationChanged();
    models::search::TraceOrder order{m_fields[u"text"_s]->text().trimmed(),
                                     m_fields[u"topics"_s]->text().replace(u',', u' ').split(u' ', Qt::SkipEmptyParts)};
    if (const auto refusal = m_changes->refusal())
        return showStory(std::unexpected(*refusal));
    if (const QString since = m_fields[u"since"_s]->text().trimmed(); !since.isEmpty()) {
        const auto moment = models::parsePortableMoment(models::portableTime(since));
        if (!moment)
            return showStory(std::unexpected(moment.error()));
        order.times.fromMs = *moment;
    }
    if (const auto topics = m_session->topics())
        for (const auto& topic : topics->topics)
            order.choices.insert(topic.name, query::chosenDecoders(context(), m_session->key(), topic.name));
    m_running = std::make_shared<models::search::Trace>(order);
    m_stop->setRefusal({});
    m_stack->state()->showLoading(tr("Searching"), m_stop);
    const auto work = [trace = m_running, cluster = query::readingContext(context(), *m_changes),
                       groups = m_session->groups().data, id = order.id]() mutable -> models::Result<Story> {
        const auto found = TRY(trace->run(cluster));
        Story story{stepsOf(found.hits, groups.get()),
                    furtherIds(found.hits, id),
                    {},
                    found.gaps,
                    found.insideWords,
                    trace->progress()};
        for (const auto& hit : found.hits)
            story.places.append({cluster.cluster().key,
                                 u"messages"_s,
                                 hit.topic,
                                 {{u"partition"_s, QString::number(hit.record.partition)},
                                  {u"offset"_s, QString::number(hit.record.offset)}}});
        return story;
    };
    models::task::run(
        this, work,
        [this, trace = std::weak_ptr(m_running),
         beganMs = QDateTime::currentMSecsSinceEpoch()](const models::Result<Story>& story) {
            if (!m_running || trace.lock() != m_running)
                return;
            models::task::start([ended = std::exchange(m_running, nullptr)] {}, models::task::Lane::Blocking);
            showStory(story);
            if (story)
                m_card->setNote(
                    tr("Topics searched: %1 of %2.").arg(story->progress.topicsDone).arg(story->progress.topics) +
                    u' ' + tr("Groups are shown as of %1.").arg(models::format::clock(beganMs, false)));
        },
        models::task::Lane::Blocking);
    emit headerChanged();
}

void TracePage::showStory(const models::Result<Story>& story) {
    constexpr int kGap = 6;
    m_stop->setRefusal(tr("No search is running"));
    if (!story) {
        m_stack->state()->showFailed(tr("The ID could not be traced"), shell::whatFailed(story.error()), {});
        emit headerChanged();
        return;
    }
    m_certainty = story->gaps.isEmpty() ? models::Certainty() : models::Certainty::atLeast(story->gaps.first());
    m_gaps->setText(tr("The timeline is incomplete: %1.").arg(story->gaps.mid(0, 3).join(u"; ")));
    m_gaps->setVisible(!story->gaps.isEmpty());
    m_places = story->places;
    m_steps->setRows(story->steps);
    m_steps->setEmptyText(story->insideWords > 0
                              ? tr("The ID was found only inside longer words. Search for it as a text under Messages.")
                              : tr("No message that was searched has this ID."));
    m_stack->showContent();
    if (!story->further.isEmpty()) {
        m_further = new QWidget(m_card);
        m_further->setLayout(new widgets::FlowLayout(kGap));
        m_further->setContentsMargins(theme::kPad, kGap, theme::kPad, kGap);
        m_further->layout()->addWidget(
            new widgets::PlainLabel(tr("Also trace"), m_further, theme::Face::Text, theme::Ink::Secondary));
        for (const auto& [name, id] : story->further) {
            auto* follow =
                widgets::localAction(m_further, QString(name + u' ' + id).replace(u'&', u"&&"_s), [this, next = id] {
                    auto place = location();
                    place.view.insert({{u"text"_s, next}, {u"do"_s, u"run"_s}});
                    context().go(place);
                });
            m_further->layout()->addWidget(
                (new widgets::Button(follow, theme::ButtonKind::Normal, m_further))->small());
        }
        m_card->body()->addWidget(m_further);
    }
    emit headerChanged();
}

} // namespace ui::sql
