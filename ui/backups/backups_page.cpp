#include "ui/backups/backups_page.h"

#include "models/backup/backup_queries.h"
#include "models/backup/point.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/poller.h"
#include "ui/backups/copies_card.h"
#include "ui/backups/place_reader.h"
#include "ui/backups/points_card.h"
#include "ui/backups/restore_panel.h"
#include "ui/shell/error_text.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"
#include "ui/widgets/state_view.h"

#include <QPainter>
#include <QScrollArea>
#include <QTimer>

namespace ui::backups {

using namespace Qt::StringLiterals;
using models::operations::Answer;
using models::store::BackupNote;

namespace {

/// A point that is read within this time replaces the one before it without a flicker.
constexpr int kLoadingDelayMs = 300;

/// The topics and the restore's options scroll by themselves, so the page must not grow to show all of them.
class RestoreArea : public widgets::StateStack {
public:
    RestoreArea(QWidget* content, QWidget* parent)
        : StateStack(content, parent) {
        setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
        setMinimumHeight(theme::scaled(this, 220));
    }
    [[nodiscard]] bool hasHeightForWidth() const override { return false; }

protected:
    void paintEvent(QPaintEvent*) override {
        if (showsContent())
            return;
        QPainter painter(this);
        theme::drawBox(&painter, rect(), theme::of(this).panel, theme::of(this).line, theme::kRadius);
    }
};

/// A cell of the place's row in the answer of `backup status`.
models::PlainCell statusCell(const std::optional<Answer>& status, const QString& place, QStringView column) {
    if (!status)
        return {};
    const auto& table = status->sections.first().table;
    const auto row = std::ranges::find(table.rows, place, &models::PlainRow::key);
    return row == table.rows.end() ? models::PlainCell() : cellIn(table, *row, column);
}

} // namespace

BackupsPage::BackupsPage(shell::PageContext& context, Tools tools, QWidget* parent)
    : Page(context, parent)
    , m_tools(std::move(tools))
    , m_flow(new changes::ChangeFlow(m_tools.cluster.changes, context, this))
    , m_poller(new models::changes::Poller(m_tools.cluster.changes, models::backup::backupStatus, {}, this,
                                           {.savedSettings = true}))
    , m_reader(new PlaceReader(
          [this] {
              const QString chosen = m_points->strip()->chosenPoint();
              return chosen != m_answeredPoint ? chosen : m_points->strip()->unreadInView();
          },
          this)) {
    addActions();
    addCards();
    context.onTick(this, [this] {
        m_poller->poll();
        if (m_targetPoller)
            m_targetPoller->poll();
        followClusters();
        updateActions();
    });
    connect(m_poller, &models::changes::Poller::answered, this, &BackupsPage::takeStatus);
    connect(m_tools.cluster.changes, &models::changes::ChangeService::applied, this, [this] {
        m_poller->refresh();
        if (isVisible())
            readPlace();
    });
    connect(m_reader, &PlaceReader::listed, this, &BackupsPage::takeCatalog);
    connect(m_reader, &PlaceReader::pointRead, this, &BackupsPage::takePoint);
    connect(m_reader, &PlaceReader::failed, this, [this](const models::Error& error) {
        m_points->strip()->setPoints({}, {});
        m_points->strip()->hide();
        showFailure(tr("The backup cannot be read"), error);
    });
    followClusters();
    m_states->state()->showLoading(tr("Looking for backups"));
    m_states->showState();
}

void BackupsPage::addCards() {
    auto* scroll = widgets::pageScroll(this);
    auto* frame = new QVBoxLayout(this);
    frame->setContentsMargins({});
    frame->addWidget(scroll);
    auto* cards = scroll->widget();
    auto* column = widgets::pageLayout(cards);

    m_points = new PointsCard({m_reload, m_prune, m_forget}, cards);
    m_points->hide();
    column->addWidget(m_points);
    connect(m_points, &PointsCard::placeChosen, this, &BackupsPage::showPlace);
    connect(m_points->strip(), &PointStrip::viewChanged, m_reader, &PlaceReader::readMore);
    auto* slow = new QTimer(this);
    slow->setSingleShot(true);
    slow->callOnTimeout(this, [this] {
        if (m_reader->catalog().archive && m_answeredPoint != m_points->strip()->chosenPoint()) {
            m_states->state()->showLoading(tr("Reading the point"));
            m_states->showState();
        }
    });
    connect(m_points->strip(), &PointStrip::chosen, this, [this, slow] {
        m_answeredPoint.clear();
        m_reader->readMore();
        slow->start(kLoadingDelayMs);
        updateActions();
    });

    auto* content = new QWidget(cards);
    auto* row = widgets::cardRow();
    row->setContentsMargins({});
    content->setLayout(row);
    m_topicsCard = makeTopicsCard(content);
    m_panel = new RestorePanel({m_review, m_more, m_open}, content);
    row->addWidget(m_topicsCard, 1);
    row->addWidget(m_panel);
    connect(m_panel, &RestorePanel::edited, this, &BackupsPage::followTicks);
    connect(m_panel, &RestorePanel::targetChanged, this, &BackupsPage::followTarget);
    m_states = new RestoreArea(content, cards);
    column->addWidget(m_states, 1);

    m_copies = new CopiesCard(context(), m_flow, m_tools.audit, this);
    column->addWidget(m_copies);
    connect(m_copies, &CopiesCard::browseRequested, this, [this, scroll](const QString& place) {
        showAddress({place});
        scroll->ensureVisible(0, 0);
    });
}

widgets::Card* BackupsPage::makeTopicsCard(QWidget* parent) {
    auto* card = new widgets::Card(tr("Topics"), {}, parent);
    card->keepNoteInHead();
    m_tickAll = widgets::localAction(card, tr("Tick all"), [this] { m_topics->tickShown(); });
    m_tickNone = widgets::localAction(card, tr("Untick all"), [this] { m_topics->clearTicks(); });
    m_filter = new widgets::SearchField(tr("Filter topics"), card);
    m_filter->setMaximumWidth(theme::scaled(this, 200));
    card->head()->addWidget(m_filter);
    m_topics = new SavedTopicTable(card);
    card->fill(m_topics);
    card->body()->setContentsMargins(1, 8, 1, 6);
    card->body()->setSpacing(4);
    auto* foot = new QHBoxLayout;
    foot->setContentsMargins(6, 0, 13, 0);
    for (auto* action : {m_tickAll, m_tickNone})
        foot->addWidget((new widgets::Button(action, theme::ButtonKind::Quiet, card))->small());
    auto* hint = new widgets::PlainLabel(tr("To add to an existing topic, enter its name."), card, theme::Face::Small,
                                         theme::Ink::Secondary);
    hint->setWordWrap(true);
    foot->addSpacing(theme::kGap);
    foot->addWidget(hint, 1);
    card->body()->addLayout(foot);
    connect(m_filter, &widgets::SearchField::searched, m_topics, &SavedTopicTable::setFilterText);
    connect(m_filter, &widgets::SearchField::leftDown, m_topics, qOverload<>(&QWidget::setFocus));
    connect(m_topics, &SavedTopicTable::ticksChanged, this, &BackupsPage::followTicks);
    connect(m_topics, &SavedTopicTable::currentKeyChanged, this, &BackupsPage::showRemark);
    return card;
}

void BackupsPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    m_poller->refresh();
    readPlace();
}

BackupNote BackupsPage::note() const {
    const auto found = std::ranges::find(m_notes, m_place, &BackupNote::place);
    return found == m_notes.end() ? BackupNote() : *found;
}

bool BackupsPage::showsChosenPoint() const {
    return m_states->showsContent() && m_point.id == m_points->strip()->chosenPoint();
}

void BackupsPage::takeStatus(const Answer& status) {
    const bool isFirst = !m_status;
    const BackupNote before = note();
    const bool wasCopy = !m_copies->titleOf(m_place).isEmpty();
    m_status = status;
    m_notes = std::any_cast<QList<BackupNote>>(status.detail);
    m_copies->setCopies(std::ranges::find(status.sections, u"copies"_s, &models::operations::Section::id)->table);
    const BackupNote now = note();
    // A place leaves the list when it is forgotten, and a copy when it is deleted.
    const bool hasLeft =
        wasCopy ? m_copies->titleOf(m_place).isEmpty() : !before.topics.isEmpty() && now.place.isEmpty();
    if (hasLeft)
        m_addresses.remove(m_place);
    if (hasLeft || (m_place.isEmpty() && (isFirst || !m_notes.isEmpty())) ||
        (!m_place.isEmpty() && now.place.isEmpty() && !m_addresses.contains(m_place))) {
        const QString last = context().state(m_location, u"place"_s).toString();
        const auto rank = [&last](const BackupNote& each) { return std::pair(each.place == last, each.savedMs); };
        showPlace(m_notes.isEmpty() ? m_addresses.keys().value(0) : std::ranges::max(m_notes, {}, rank).place);
    } else if (now.verifiedMs != before.verifiedMs) {
        m_reload->trigger();
    } else if (now.savedMs != before.savedMs || now.isMissing != before.isMissing || now.activity != before.activity) {
        readPlace();
    }
    showPlaces();
    showProgress();
    updateActions();
    emit headerChanged();
}

void BackupsPage::showPlaces() {
    QStringList all = m_addresses.keys();
    for (const auto& each : std::as_const(m_notes))
        all.append(each.place);
    all.sort();
    all.removeDuplicates();
    QList<std::pair<QString, QString>> places;
    for (const auto& place : std::as_const(all)) {
        const QString copy = m_copies->titleOf(place);
        places.emplaceBack(place, copy.isEmpty() ? place : copy);
    }
    m_points->setPlaces(places, m_place);
}

void BackupsPage::showAddress(const models::backup::Address& address) {
    m_addresses.insert(address.place, address);
    address.place == m_place ? readPlace() : showPlace(address.place);
}

void BackupsPage::showPlace(const QString& place) {
    m_place = place;
    m_reader->close();
    m_point = {};
    m_topics->setPoint({});
    m_filter->clear();
    m_points->strip()->setPoints({}, {});
    m_points->strip()->hide();
    m_points->setVisible(!place.isEmpty());
    if (place.isEmpty()) {
        m_states->state()->showEmpty(tr("No backup of this cluster was made on this computer"),
                                     tr("A backup can be restored to any cluster, or opened as a local one."), m_create,
                                     u"copy"_s);
        m_states->state()->setOther(m_browse);
    } else {
        context().setState(m_location, u"place"_s, place);
        m_states->state()->showLoading(tr("Reading the backup"));
    }
    m_states->showState();
    readPlace();
    showPlaces();
    showRemark();
    updateActions();
    emit headerChanged();
}

void BackupsPage::readPlace() {
    if (m_place.isEmpty())
        return;
    const auto address = m_addresses.value(m_place, {m_place});
    if (!note().isEncrypted || !address.passphrase.isEmpty())
        return m_reader->open(address);
    m_states->state()->showEmpty(tr("This backup is encrypted"), tr("Enter its passphrase to see its points in time."),
                                 m_unlock, u"lock"_s);
    m_states->showState();
}

void BackupsPage::takeCatalog() {
    const auto& catalog = m_reader->catalog();
    if (m_addresses.contains(m_place)) // It has the derived key now.
        m_addresses.insert(m_place, catalog.address);
    auto* strip = m_points->strip();
    // The newest point is followed until the user chooses another one, or ticks a topic.
    const bool stays = catalog.points.contains(strip->chosenPoint()) &&
                       (strip->currentRow() < strip->count() - 1 || !m_topics->ticked().isEmpty());
    strip->setVisible(!catalog.points.isEmpty());
    strip->setPoints(catalog.points, stays ? strip->chosenPoint() : catalog.points.value(catalog.points.size() - 1));
    m_answeredPoint.clear();
    if (catalog.points.isEmpty()) {
        m_states->state()->showEmpty(tr("No backup has been completed here yet"),
                                     tr("A point in time appears when a backup has finished."), m_create, u"copy"_s);
        m_states->showState();
    }
    showRemark();
    updateActions();
    emit headerChanged();
}

void BackupsPage::takePoint(const QString& id, const models::Result<models::backup::ListedPoint>& point) {
    m_points->strip()->describe(id, point);
    if (id != m_points->strip()->chosenPoint())
        return;
    m_answeredPoint = id;
    if (!point)
        return showFailure(tr("This point cannot be read"), point.error());
    m_point = *point;
    m_states->showContent();
    m_topicsCard->setTitle(tr("Topics on %1").arg(models::format::dayAndClock(models::backup::timeOfPoint(id))));
    m_topics->setPoint(m_point);
    showRemark();
    emit headerChanged();
}

void BackupsPage::showFailure(const QString& title, const models::Error& error) {
    if (note().activity == BackupNote::Activity::Saving && note().savedMs == 0) {
        m_states->state()->showLoading(tr("Saving the first point"));
    } else {
        m_states->state()->showFailed(title, shell::whatFailed(error),
                                      m_reader->catalog().archive
                                          ? tr("Choose another point, or try again.")
                                          : tr("Check that the folder or bucket can be reached, and try again."),
                                      m_reload);
        m_states->state()->setOther(m_browse);
    }
    m_states->showState();
    showRemark();
    updateActions();
    emit headerChanged();
}

void BackupsPage::showRemark() {
    const auto& catalog = m_reader->catalog();
    const models::backup::ListedPoint none;
    const auto& point = showsChosenPoint() ? m_point : none;
    QStringList sentences;
    if (!catalog.missingPoint.isEmpty())
        sentences.append(tr("The point of %1 is missing, although this computer has saved it.")
                             .arg(models::format::dayAndClock(models::backup::timeOfPoint(catalog.missingPoint))));
    if (!point.damaged.isEmpty())
        sentences.append(
            tr("The last verification found damage in %1 at this point.").arg(models::changes::someOf(point.damaged)));
    const bool isBad = !sentences.isEmpty();
    if (!point.gaps.isEmpty()) {
        const QStringList own = m_topics->currentGaps();
        const QStringList gaps = own.isEmpty() ? point.gaps.first(1) : own;
        sentences.append(tr("Gap: %1").arg(gaps.join(u' ')));
        if (const qsizetype more = point.gaps.size() - gaps.size(); more > 0)
            sentences.append(tr("This point has %Ln more gap(s). Select a topic to read about its own.", nullptr,
                                widgets::many(more)));
    }
    if (point.isMasked)
        sentences.append(tr("The backup is masked, so it cannot bring back the original values."));
    const bool isWarning = !sentences.isEmpty();
    if (!point.gone.isEmpty())
        sentences.append(
            tr("For deleted topics, choose an earlier point: %1.").arg(models::changes::someOf(point.gone)));
    if (catalog.hasUnfinished && statusCell(m_status, m_place, u"state").json != u"saving"_s)
        sentences.append(tr("A later backup has not finished. If it was interrupted, run it again."));
    m_points->setRemark(sentences.join(u' '), isBad       ? theme::Tone::Bad
                                              : isWarning ? theme::Tone::Warn
                                                          : theme::Tone::Neutral);
}

void BackupsPage::showProgress() {
    for (const auto& status : {m_targetStatus, m_status})
        for (const auto& each : status ? std::any_cast<QList<BackupNote>>(status->detail) : QList<BackupNote>())
            if (const QString state = statusCell(status, each.place, u"state").json.toString();
                state == u"saving" || state == u"restoring")
                return m_points->setProgress((state == u"saving" ? tr("Saving to %1: %2") : tr("Restoring from %1: %2"))
                                                 .arg(each.place, models::format::percent(each.share)),
                                             each.share);
    m_points->setProgress(m_verifying.isEmpty() ? QString() : tr("Reading every file of %1").arg(m_verifying), -1);
}

QWidget* BackupsPage::firstFocus() {
    return m_states->showsContent() ? static_cast<QWidget*>(m_topics) : m_states;
}

shell::PageHeader BackupsPage::header() const {
    shell::PageHeader header{tr("Backups")};
    header.actions = {m_browse, m_verify, m_create};
    header.quiet = {m_browse};
    return header;
}

QStringList BackupsPage::status() const {
    QStringList parts;
    if (const auto& catalog = m_reader->catalog(); catalog.archive)
        parts.append(tr("%Ln point(s) in time", nullptr, widgets::many(catalog.points.size())));
    if (showsChosenPoint())
        parts.append(tr("Saved from %1").arg(m_point.clusterName));
    const BackupNote shown = note();
    if (shown.savedMs > 0)
        parts.append(tr("Last backup %1").arg(statusCell(m_status, m_place, u"saved").text));
    if (!shown.place.isEmpty())
        parts.append(shown.verifiedMs == 0 ? tr("Never verified")
                                           : tr("Verified %1: %2")
                                                 .arg(statusCell(m_status, m_place, u"verified").text,
                                                      statusCell(m_status, m_place, u"verdict").text));
    return parts;
}

shell::Pill BackupsPage::banner() const {
    // The card of the points already says what the shown place lacks.
    const auto isNews = [this](const BackupNote& each) {
        return !each.problem.isEmpty() && (each.hasFailed || each.place != m_place || !m_states->showsContent());
    };
    const auto found = std::ranges::find_if(m_notes, isNews);
    if (!isNews(note()) && found == m_notes.end())
        return {};
    const BackupNote about = isNews(note()) ? note() : *found;
    return {(about.hasFailed ? tr("The last backup to %1 failed: %2") : tr("The last backup to %1 has gaps. %2"))
                .arg(about.place, about.problem),
            about.hasFailed ? theme::Tone::Bad : theme::Tone::Warn};
}

} // namespace ui::backups
