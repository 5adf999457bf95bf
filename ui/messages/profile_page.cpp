#include "ui/messages/profile_page.h"

#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/masking/cluster_masks.h"
#include "ui/messages/search_histogram.h"
#include "ui/messages/value_grid.h"
#include "ui/query/chosen_decoding.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/row_links.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QRegularExpression>

namespace ui::messages {

using namespace Qt::StringLiterals;
using models::search::Profile;

namespace {

/// A time that names its offset is shortened to fit its column. Other texts stay as they are.
QString shortenedTime(const QString& text) {
    const auto time = QDateTime::fromString(text, Qt::ISODateWithMs);
    return time.isValid() && time.timeSpec() != Qt::LocalTime ? models::format::dayAndClock(time.toMSecsSinceEpoch())
                                                              : text;
}

/// Objects and lists that every message has are left out, because the rows of their members say all.
models::PlainTable shownFieldsOf(const Profile& profile) {
    constexpr int kMostFrequentColumn = 4, kRangeColumn = 5;
    const auto all = profile.fieldTable();
    models::PlainTable shown{all.columns};
    for (qsizetype i = 0; i < profile.fields.size(); ++i) {
        const auto& field = profile.fields[i];
        const auto isMember = [&field](const auto& other) {
            return other.path.startsWith(field.path) && other.path.size() > field.path.size();
        };
        if (field.distinct.value < 0 && field.filled == profile.messages - profile.withheld &&
            std::ranges::any_of(profile.fields, isMember))
            continue;
        auto& cells = shown.rows.emplaceBack(all.rows[i]).cells;
        cells[kMostFrequentColumn].text = shortenedTime(cells[kMostFrequentColumn].text);
        QString& range = cells[kRangeColumn].text;
        for (const QString& end : {field.least, field.most})
            if (!end.isEmpty())
                range.replace(end, shortenedTime(end));
    }
    return shown;
}

} // namespace

ProfilePage::ProfilePage(shell::PageContext& context, models::changes::ChangeService* changes,
                         models::masking::ClusterMasks* masks, QWidget* parent)
    : Page(context, parent)
    , m_changes(changes) {
    const auto add = [this, &context](const QString& id, const QString& text, const QString& explanation,
                                      std::function<void()> run, const QString& key = {}) {
        return context.actions().add({.id = u"profile."_s + id,
                                      .text = text,
                                      .key = QKeySequence(key),
                                      .context = u"profile"_s,
                                      .explanation = explanation,
                                      .run = std::move(run)},
                                     this);
    };
    m_refresh = add(u"again"_s, tr("Refresh"), tr("Read a new sample"), [this] { read(false); }, u"F5"_s);
    m_readAll =
        add(u"all"_s, tr("Read everything"), tr("Count all messages instead of a sample"), [this] { read(true); });
    m_stop =
        add(u"stop"_s, tr("Stop"), tr("Show what has been counted so far"), [this] { m_running->stop(); }, u"Ctrl+."_s);
    m_stop->setRefusal(tr("Nothing is being read"));
    m_stack = new widgets::StateStack(makeContent(), this);
    m_stack->state()->asCard();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_stack);
    if (masks != nullptr)
        connect(masks, &models::masking::ClusterMasks::changed, this, [this] { open(std::exchange(m_place, {})); });
    context.onTick(this, [this] {
        if (m_isOutdated && !m_place.name.isEmpty() && !m_changes->refusal())
            read(false);
    });
}

ProfilePage::~ProfilePage() {
    if (m_running)
        m_running->stop();
}

QWidget* ProfilePage::makeContent() {
    auto* content = new QWidget(this);
    m_timeCard = new widgets::Card(tr("Messages over time"), {}, content);
    auto* readAll = (new widgets::Button(m_readAll, theme::ButtonKind::Normal, m_timeCard))->small();
    m_timeCard->head()->addWidget(readAll);
    connect(this, &ProfilePage::headerChanged, readAll, [this, readAll] { readAll->setVisible(m_profile.isSample); });
    m_timeCard->head()->addWidget((new widgets::Button(m_refresh, theme::ButtonKind::Quiet, m_timeCard))->small());
    m_times = new SearchHistogram(m_timeCard);
    m_timeCard->body()->addWidget(m_times);
    connect(m_times, &SearchHistogram::chosen, this, [this](qint64 fromMs, qint64 untilMs) {
        context().go({m_place.cluster,
                      u"messages"_s,
                      m_place.name,
                      {{u"since"_s, models::momentText(fromMs)},
                       {u"until"_s, models::momentText(untilMs)},
                       {u"committed"_s, u"1"_s}}});
    });
    const auto addTable = [](widgets::Card* card, const QString& name, const models::PlainTable& table,
                             const QHash<QString, int>& widths, const QString& stretch) {
        auto* view = new widgets::PlainTableView(name, table, widths, stretch, card);
        view->sortByColumn(-1, Qt::AscendingOrder);
        view->setEmptyText(tr("No messages were read."));
        card->fill(view);
        return view;
    };
    auto* fieldCard = new widgets::Card(tr("Fields"), {}, content);
    m_fields =
        addTable(fieldCard, tr("Fields"), m_profile.fieldTable(),
                 {{u"field"_s, 150}, {u"types"_s, 70}, {u"nullShare"_s, 110}, {u"distinct"_s, 80}, {u"range"_s, 150}},
                 u"mostFrequent"_s);
    m_valueCard = new widgets::Card(tr("Most frequent values"), {}, content);
    m_valueCard->keepNoteInHead();
    m_values = new ValueGrid(tr("Most frequent values"), m_valueCard);
    m_values->setTable(m_profile.valueTable({}), {});
    m_valueCard->fill(m_values);
    m_values->setEmptyText(tr("Select a field that holds strings or numbers."));
    auto* shapeCard = new widgets::Card(tr("Formats and sizes"), {}, content);
    m_shape = addTable(shapeCard, tr("Formats and sizes"), m_profile.shapeTable(),
                       {{u"kind"_s, 74}, {u"name"_s, 100}, {u"count"_s, 70}, {u"share"_s, 70}}, u"name"_s);
    connect(m_fields, &widgets::TableView::currentKeyChanged, this, &ProfilePage::showValues);
    widgets::openRowsByClick(m_values);
    connect(m_values, &widgets::TableView::rowActivated, this, &ProfilePage::findValue);

    auto* right = new QVBoxLayout;
    right->addWidget(m_valueCard, 1);
    right->addWidget(shapeCard, 1);
    auto* row = widgets::cardRow();
    right->setSpacing(row->spacing());
    row->addWidget(fieldCard, 3);
    row->addLayout(right, 2);
    auto* page = widgets::pageLayout(content);
    page->addWidget(m_timeCard);
    page->addLayout(row, 1);
    return content;
}

void ProfilePage::open(const shell::Location& place) {
    // A request for another field gets new counts.
    const QString shown = m_place.view.value(u"field"_s);
    if (place.name == m_place.name && place.cluster == m_place.cluster && place.view.value(u"field"_s, shown) == shown)
        return;
    m_place = place;
    if (const auto running = std::exchange(m_running, nullptr))
        running->stop();
    m_stop->setRefusal(tr("Nothing is being read"));
    m_profile = {};
    m_isOutdated = true;
    if (place.name.isEmpty())
        shell::showNoTopic(m_stack->state(), context().actions());
    else
        m_stack->state()->showEmpty(tr("Nothing has been read yet"),
                                    tr("The profile appears once the cluster is connected."));
    m_stack->showState();
    if (isVisible() && !place.name.isEmpty() && !m_changes->refusal())
        read(false);
    emit headerChanged();
}

void ProfilePage::read(bool everything) {
    if (m_running)
        m_running->stop();
    m_isOutdated = false;
    models::search::ProfileOrder order{m_place.name};
    order.sampleSize = everything ? 0 : order.sampleSize;
    order.field = m_place.view.value(u"field"_s);
    std::tie(order.key, order.value) = query::chosenDecoders(context(), m_place.cluster, m_place.name);
    m_running = std::make_shared<models::search::Profiler>(order);
    m_stop->setRefusal({});
    m_stack->state()->showEmpty({}, {}); // This resets the elapsed time.
    m_stack->state()->showLoading(tr("Reading %1").arg(m_place.name), m_stop);
    m_stack->showState();
    models::task::run(
        this,
        [profiler = m_running, cluster = query::readingContext(context(), *m_changes)] {
            return profiler->run(cluster);
        },
        [this, profiler = std::weak_ptr(m_running)](const models::Result<Profile>& profile) {
            if (m_running && profiler.lock() == m_running)
                showProfile(profile);
        },
        models::task::Lane::Blocking);
    emit headerChanged();
}

void ProfilePage::showProfile(const models::Result<Profile>& profile) {
    models::task::start([ended = std::exchange(m_running, nullptr)] {}, models::task::Lane::Blocking);
    m_stop->setRefusal(tr("Nothing is being read"));
    m_profile = profile.value_or(Profile());
    if (profile) {
        QString field = m_place.view.value(u"field"_s, u"key"_s);
        // The inspector writes [*] for an index, and also for a member whose name is a number.
        static const QRegularExpression numbered(uR"(\["\d+"\])"_s);
        if (std::ranges::count(m_profile.fields, field, &models::search::FieldCounts::path) == 0)
            for (const auto& each : m_profile.fields)
                if (QString(each.path).replace(numbered, u"[*]"_s) == field)
                    field = each.path;
        m_timeCard->setNote(
            m_profile.scopeText() + u' ' +
            tr("The counts are from %1.").arg(models::format::dayAndClock(QDateTime::currentMSecsSinceEpoch())));
        m_times->setVisible(m_profile.messages > 0);
        m_times->setCounts(m_profile.times);
        m_fields->setRows(shownFieldsOf(m_profile));
        auto shape = m_profile.shapeTable();
        shape.rows.removeIf([](const models::PlainRow& row) { return row.key.startsWith(u"partition"); });
        m_shape->setRows(shape);
        m_fields->selectKey(field);
        showValues(field);
        m_stack->showContent();
    } else {
        m_stack->state()->showFailed(tr("Could not read the messages"), shell::whatFailed(profile.error()), {},
                                     m_refresh);
    }
    emit headerChanged();
}

void ProfilePage::showValues(const QString& field) {
    if (field.isEmpty())
        return;
    m_valueCard->setNote(field);
    const auto values = m_profile.valueTable(field);
    // A row's key is the value as JSON. A field's texts are shown as times only if they name their offset.
    static const QRegularExpression time(uR"(\A"\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-][\d:]+)\W\z)"_s);
    const auto all = [&values](auto test) { return std::ranges::all_of(values.rows, test, &models::PlainRow::key); };
    using Holds = ValueGrid::Holds;
    m_values->setTable(values, {all([](const QString& json) { return json.contains(time); })     ? Holds::Times
                                : all([](const QString& json) { return json.startsWith(u'"'); }) ? Holds::Anything
                                                                                                 : Holds::Numbers,
                                Holds::Worded});
    m_place.view.insert(u"field"_s, field);
    emit locationChanged();
}

void ProfilePage::findValue(const QString& json) {
    if (m_profile.isMasked) // A search compares originals, so a substitute would find nothing, or other messages.
        return context().notify(
            {tr("This topic has masking rules, so type the value into the query of Messages."), theme::Tone::Warn});
    context().go({m_place.cluster,
                  u"messages"_s,
                  m_place.name,
                  {{u"where"_s, m_place.view.value(u"field"_s) + u" == "_s + json}, {u"committed"_s, u"1"_s}}});
}

shell::PageHeader ProfilePage::header() const {
    return {.title = m_place.name};
}

models::Certainty ProfilePage::certainty() const {
    return !m_stack->showsContent() || m_profile.gaps.isEmpty()
               ? models::Certainty()
               : models::Certainty::atLeast(m_profile.gaps.join(u"; "));
}

shell::Pill ProfilePage::banner() const {
    const auto sureness = certainty();
    if (sureness.isExact())
        return {};
    return {tr("The profile is incomplete: %1.").arg(sureness.reason), theme::Tone::Warn};
}

QWidget* ProfilePage::firstFocus() {
    return m_stack->showsContent() ? m_fields : nullptr;
}

} // namespace ui::messages
