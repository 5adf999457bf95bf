#include "ui/schemas/schemas_page.h"

#include "models/base/format.h"
#include "models/changes/change_service.h"
#include "models/registry/registry.h"
#include "models/session/cluster_session.h"
#include "ui/changes/change_flow.h"
#include "ui/schemas/subject_picker.h"
#include "ui/schemas/subject_view.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/state_view.h"

#include <QScrollArea>

namespace ui::schemas {

using models::registry::ListedSubject;
using models::registry::SubjectCatalog;
using models::registry::SubjectFacts;
using models::session::ClusterSession;
using namespace Qt::StringLiterals;

SchemasPage::SchemasPage(shell::PageContext& context, ClusterSession* session, models::changes::ChangeService* service,
                         QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_service(service)
    , m_flow(new changes::ChangeFlow(service, context, this))
    , m_catalog(new SubjectCatalog(this)) {
    makeActions();
    makeContent();
    connect(m_catalog, &SubjectCatalog::changed, this, &SchemasPage::takeSubjects);
    connect(m_catalog, &SubjectCatalog::detailChanged, this, &SchemasPage::refresh);
    connect(m_catalog, &SubjectCatalog::versionsChanged, this, &SchemasPage::refresh);
    connect(session, &ClusterSession::stateChanged, this, &SchemasPage::follow);
    connect(session, &ClusterSession::topicsChanged, this, &SchemasPage::takeTopics);
    connect(session, &ClusterSession::readOnlyChanged, this, &SchemasPage::refresh);
    connect(service, &models::changes::ChangeService::applied, this, [this](const models::operations::Plan& plan) {
        if (plan.change && plan.change->type().needs.registry) {
            m_view->showSubject(m_subject, 0, 0);
            m_catalog->refresh();
        }
    });
    context.onTick(this, [this] { // a local cluster's registry is switched on and off elsewhere
        follow();
        if (m_session->config().local && m_session->state() == models::session::SessionState::Connected &&
            m_catalog->state() == SubjectCatalog::State::Failed)
            m_catalog->refresh(true); // it starts with its cluster, and a moment later
        if (m_nextCheck.hasExpired()) {
            m_nextCheck.setRemainingTime(std::chrono::seconds(m_session->config().local ? 3 : 15));
            m_catalog->checkForChanges();
        }
        m_catalog->want(m_picker->subjectsInSight());
    });
}

void SchemasPage::makeContent() {
    auto* content = new QWidget(this);
    m_picker = new SubjectPicker(content);
    m_picker->setRowActions({m_send, m_add, m_level, m_topic, m_copy, m_restore, m_delete, m_deletePermanently});
    auto* scroll = widgets::pageScroll(content);
    m_view = new SubjectView(m_catalog, m_session, m_level, m_send, scroll);
    scroll->setWidget(m_view);
    m_subjectStack = new widgets::StateStack(scroll, content);
    m_subjectStack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_columns = new QHBoxLayout(content);
    m_columns->setContentsMargins(theme::kPageGap, theme::kPageGap, theme::kPageGap, theme::kPageGap);
    m_columns->setSpacing(theme::kCardGap);
    m_columns->addWidget(m_picker);
    m_columns->addWidget(m_subjectStack, 1);
    m_stack = new widgets::StateStack(content, this);
    m_stack->state()->asCard();
    auto* page = new QVBoxLayout(this);
    page->setContentsMargins(0, 0, 0, 0);
    page->addWidget(m_stack);

    connect(m_picker->search(), &widgets::SearchField::searched, this, [this](const QString& text) {
        if (text.trimmed() == m_search.text) // open() has set it.
            return;
        search(text);
        listSubjects(false);
        emit locationChanged();
    });
    connect(m_picker, &SubjectPicker::chosen, this, [this](const QString& subject) {
        showSubject(subject, 0, m_search.versionsWithId.value(subject));
        emit locationChanged();
    });
    connect(m_view, &SubjectView::versionsChosen, this, [this] {
        refresh();
        emit locationChanged();
    });
    connect(m_view, &SubjectView::placeRequested, this, [this](shell::Location place) {
        place.cluster = m_place.cluster;
        context().go(place);
    });
}

void SchemasPage::resizeEvent(QResizeEvent* event) {
    Page::resizeEvent(event);
    const bool isNarrow = width() < theme::scaled(this, 1000);
    m_columns->setDirection(isNarrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_picker->setNarrow(isNarrow);
    const int forPicker = isNarrow ? 0 : m_picker->minimumWidth() + theme::kCardGap;
    m_view->arrangeFor(width() - 2 * theme::kPageGap - forPicker);
}

void SchemasPage::open(const shell::Location& place) {
    m_place = place;
    m_deleted->setChecked(place.view.value(u"deleted"_s) == u"1");
    follow();
    m_picker->search()->setText(place.view.value(u"filter"_s));
    search(m_picker->search()->text());
    showSubject(place.name.isEmpty() ? m_subject : place.name, place.view.value(u"left"_s).toInt(),
                place.view.value(u"right"_s).toInt());
    takeTopics();
    takeSubjects();
}

void SchemasPage::follow() {
    m_catalog->open(m_session->config().client);
}

const SubjectFacts* SchemasPage::facts() const {
    const auto& subjects = m_catalog->subjects();
    const auto found = std::ranges::find(subjects, m_subject, &SubjectFacts::name);
    return found == subjects.end() ? nullptr : &*found;
}

int SchemasPage::chosenVersion() const {
    return m_view->comparedVersions().second;
}

QStringList SchemasPage::topics() const {
    QStringList names = m_topicsBySubject ? m_topicsBySubject->value(m_subject).values() : QStringList();
    names.sort();
    const QString own =
        models::registry::topicOfSubject(m_subject, [&](const QString& name) { return names.contains(name); });
    if (names.removeOne(own))
        names.prepend(own);
    return names;
}

void SchemasPage::takeTopics() {
    const auto known = m_session->topics();
    const auto names = known ? std::optional(known->names(true)) : std::nullopt;
    if (std::exchange(m_clusterTopics, names) != names)
        takeSubjects();
}

void SchemasPage::takeSubjects() {
    m_topicsBySubject.reset();
    if (m_clusterTopics) {
        const auto registry = models::registry::Registry::of(m_session->config().client);
        m_topicsBySubject =
            topicsOfSubjects(m_catalog->subjects(), {m_clusterTopics->cbegin(), m_clusterTopics->cend()},
                             registry ? registry->topicsByRecord() : QHash<QString, QSet<QString>>());
    }
    // A subject that a link names stays, so that the page can say what became of it.
    listSubjects(!m_subject.isEmpty() && (facts() != nullptr || m_subject == m_place.name));
    showUsers();
}

/// The list knows only the IDs of the latest versions, so the registry is asked about a number.
void SchemasPage::search(const QString& text) {
    m_search = {.text = text.trimmed()};
    const int id = m_search.text.toInt();
    m_hasSearchedAllIds = id <= 0;
    if (id <= 0)
        return;
    m_catalog->findId(id, this, [this, asked = m_search.text](const auto& found) {
        if (asked != m_search.text)
            return;
        m_hasSearchedAllIds = found || found.error().code == models::ErrorCode::NotFound;
        for (const auto& each : found.value_or(QList<models::registry::SchemaVersion>()))
            m_search.versionsWithId.insert(each.subject, each.version);
        if (m_search.versionsWithId.contains(m_subject))
            showSubject(m_subject, 0, m_search.versionsWithId.value(m_subject));
        listSubjects(false);
    });
}

QString SchemasPage::searchNote() const {
    if (m_search.text.isEmpty())
        return {};
    QStringList sentences;
    const auto& all = m_catalog->subjects();
    const auto isListed = [this](const SubjectFacts& each) { return !each.deleted || m_search.includesDeleted; };
    const auto isLoaded = [&](const SubjectFacts& each) { return isListed(each) && !each.type.isEmpty(); };
    if (const auto listed = std::ranges::count_if(all, isListed), loaded = std::ranges::count_if(all, isLoaded);
        loaded < listed)
        sentences.append(tr("Fields were searched in only %1 of %2 subjects.")
                             .arg(models::format::count(loaded), models::format::count(listed)));
    if (!m_hasSearchedAllIds)
        sentences.append(tr("The registry has not said whether an earlier version has this ID."));
    return sentences.join(u' ');
}

void SchemasPage::listSubjects(bool keepsSubject) {
    m_search.includesDeleted = m_deleted->isChecked();
    const auto listed = listSubjectsByUse(m_catalog->subjects(), m_topicsBySubject, m_search);
    m_listed = static_cast<int>(listed.size());
    m_picker->setSubjects(listed, searchNote());
    const bool isListed = std::ranges::count(listed, m_subject, &ListedSubject::name) > 0;
    if (m_catalog->state() == SubjectCatalog::State::Known && !isListed && !keepsSubject) {
        const QString first = listed.value(0).name;
        showSubject(first, 0, m_search.versionsWithId.value(first));
    }
    refreshState();
    refresh();
}

void SchemasPage::showSubject(const QString& subject, int earlier, int later) {
    m_subject = subject;
    m_picker->setCurrent(subject);
    m_view->showSubject(subject, earlier, later);
    showUsers();
    refreshState();
    refresh();
}

void SchemasPage::showUsers() {
    QStringList referrers;
    for (const auto& each : m_catalog->subjects())
        if (!each.deleted && each.referenced.contains(m_subject))
            referrers.append(each.name);
    m_view->setUsers(topics(), referrers);
}

void SchemasPage::refreshState() {
    auto* state = m_stack->state();
    switch (m_catalog->state()) {
    case SubjectCatalog::State::None: {
        auto* edit =
            context().actions().find(m_session->config().local ? u"local.startRegistry"_s : u"connection.edit"_s);
        state->showEmpty(tr("No schema registry"),
                         m_session->config().local ? tr("It stores your producers' Avro, Protobuf and JSON schemas.")
                                                   : tr("Enter its address in the connection."),
                         edit, u"schemas"_s);
        break;
    }
    case SubjectCatalog::State::Asking:
        state->showLoading(tr("Contacting %1").arg(m_catalog->url()));
        break;
    case SubjectCatalog::State::Failed: {
        const auto code = m_catalog->error().code;
        const bool login = code == models::ErrorCode::AuthenticationFailed || code == models::ErrorCode::NotAuthorized;
        auto* edit = m_session->config().local ? nullptr : context().actions().find(u"connection.edit"_s);
        state->showFailed(
            login ? tr("The schema registry refused the login") : tr("The schema registry is not responding"),
            m_catalog->error().why,
            login ? tr("Check its user and password in the connection; they usually differ from the cluster's.")
                  : tr("Check its address in the connection, and that it is running."),
            login && edit ? edit : m_again);
        if (!login && edit)
            state->setOther(edit);
        break;
    }
    case SubjectCatalog::State::Known:
        if (m_listed == 0 && m_search.text.isEmpty() && facts() == nullptr) {
            state->showEmpty(tr("No schemas yet"), tr("Producers register a schema with their first message."), m_new,
                             u"schemas"_s);
            break;
        }
        m_stack->showContent();
        if (!m_subject.isEmpty())
            return m_subjectStack->showContent();
        m_subjectStack->state()->showEmpty(
            tr("No results"),
            tr("Samsa searches the names of subjects, schema IDs, and the fields of each latest version."), nullptr,
            u"search"_s);
        return m_subjectStack->showState();
    }
    m_stack->showState();
}

shell::Location SchemasPage::location() const {
    shell::Location place{m_place.cluster, u"schemas"_s, m_subject, {}};
    const auto keep = [&place](const QString& name, const QString& value) {
        if (!value.isEmpty())
            place.view.insert(name, value);
    };
    keep(u"filter"_s, m_search.text);
    keep(u"deleted"_s, m_deleted->isChecked() ? u"1"_s : QString());
    const auto [earlier, later] = m_view->comparedVersions();
    if (later == 0 && m_subject == m_place.name) { // Its versions are still on their way.
        for (const auto& side : {u"left"_s, u"right"_s})
            keep(side, m_place.view.value(side));
    } else if (m_catalog->detail().versions.size() > 1) {
        keep(u"left"_s, earlier > 0 ? QString::number(earlier) : QString());
        keep(u"right"_s, QString::number(later));
    }
    return place;
}

shell::PageHeader SchemasPage::header() const {
    shell::PageHeader header;
    header.title = tr("Schemas");
    header.quiet = {m_send,    m_topic, m_copy,    m_level,  m_levelOfAll,
                    m_deleted, m_again, m_restore, m_delete, m_deletePermanently};
    header.actions = header.quiet + QList{m_new, m_add};
    header.primary = m_stack->showsContent() ? m_add : nullptr;
    return header;
}

models::Certainty SchemasPage::certainty() const {
    if (m_catalog->state() != SubjectCatalog::State::Known || !m_catalog->mayBeIncomplete())
        return {};
    return models::Certainty::atLeast(
        tr("the registry limits its list of subjects (for Apicurio, raise apicurio.ccompat.max-subjects)"));
}

QStringList SchemasPage::status() const {
    if (m_catalog->state() != SubjectCatalog::State::Known)
        return {};
    QStringList parts{tr("%n subject(s)", nullptr, m_listed), m_catalog->url()};
    if (m_catalog->isStale())
        parts.append(tr("The schema registry is not responding"));
    return parts;
}

QWidget* SchemasPage::firstFocus() {
    return m_stack->showsContent() ? m_picker->chooser() : nullptr;
}

} // namespace ui::schemas
