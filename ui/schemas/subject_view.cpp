#include "ui/schemas/subject_view.h"

#include "models/base/task.h"
#include "models/session/cluster_session.h"
#include "ui/schemas/changes_view.h"

namespace ui::schemas {

using models::registry::SubjectCatalog;
using namespace Qt::StringLiterals;

SubjectView::SubjectView(SubjectCatalog* catalog, models::session::ClusterSession* session, QAction* changeLevel,
                         QAction* send, QWidget* parent)
    : QWidget(parent)
    , m_catalog(catalog)
    , m_session(session)
    , m_use(new SubjectUse(session, this))
    , m_heading(new HeadingCard(changeLevel, this))
    , m_fields(new FieldsCard(send, this))
    , m_versions(new VersionsCard(this))
    , m_usedBy(new UsedByCard(this))
    , m_difference(new DifferenceCard(this))
    , m_lower(widgets::cardRow()) {
    auto* usage = new QVBoxLayout;
    usage->setSpacing(theme::kCardGap);
    usage->addWidget(m_versions);
    usage->addWidget(m_usedBy, 1);
    m_lower->addLayout(usage, 2);
    m_lower->addWidget(m_difference, 3);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme::kCardGap);
    column->addWidget(m_heading);
    column->addWidget(m_fields);
    column->addLayout(m_lower, 1);

    connect(catalog, &SubjectCatalog::detailChanged, this, &SubjectView::refresh);
    connect(catalog, &SubjectCatalog::versionsChanged, this, &SubjectView::refresh);
    connect(m_use, &SubjectUse::changed, this, &SubjectView::showUse);
    connect(m_fields, &FieldsCard::versionChosen, this, [this](int version) { choose(0, version); });
    connect(m_fields, &FieldsCard::viewChanged, this, &SubjectView::refresh);
    connect(m_fields, &FieldsCard::fieldToggled, this, [this](const QString& path) {
        if (!m_toggledFields.remove(path))
            m_toggledFields.insert(path);
        refresh();
    });
    connect(m_fields, &FieldsCard::referenceChosen, this, [this](const QString& subject, int version) {
        const bool inheritsContext = m_subject.startsWith(u":.") && !subject.startsWith(u":.");
        const QString name = inheritsContext ? QString(m_subject.section(u':', 0, 1) + u':' + subject) : subject;
        emit placeRequested({{}, u"schemas"_s, name, {{u"right"_s, QString::number(version)}}});
    });
    connect(m_versions, &VersionsCard::toggled, this, &SubjectView::toggle);
    connect(m_usedBy, &UsedByCard::chosen, this,
            [this](const QString& page, const QString& name) { emit placeRequested({{}, page, name, {}}); });
    connect(m_difference, &DifferenceCard::searchRequested, this, [this](const QString& condition) {
        emit placeRequested({{}, u"messages"_s, m_topics.value(0), {{u"where"_s, condition}}});
    });
}

/// The difference gets a row of its own unless its table has enough room in the user's language.
void SubjectView::arrangeFor(int width) {
    const bool isStacked = (width - theme::kCardGap) * 3 / 5 < m_difference->changes()->comfortableWidth();
    m_lower->setDirection(isStacked ? QBoxLayout::BottomToTop : QBoxLayout::LeftToRight);
    m_lower->setStretch(1, isStacked ? 0 : 3);
}

void SubjectView::showSubject(const QString& subject, int earlier, int later) {
    m_earlier = later > 0 ? std::min(earlier, later) : earlier;
    m_later = later > 0 ? std::max(earlier, later) : 0;
    m_hasOneTick = false;
    if (std::exchange(m_subject, subject) != subject) {
        m_toggledFields.clear();
        m_reported = {};
        m_report = {};
        m_catalog->look(subject);
    }
    refresh();
}

void SubjectView::setUsers(const QStringList& topics, const QStringList& subjects) {
    m_topics = topics;
    m_referrers = subjects;
    m_use->setTopics(topics);
    showUse();
}

int SubjectView::latestVersion() const {
    const auto& detail = m_catalog->detail();
    const QList<int> versions = detail.alive().isEmpty() ? detail.versions : detail.alive();
    return versions.value(versions.size() - 1);
}

std::pair<int, int> SubjectView::comparedVersions() const {
    const auto& versions = m_catalog->detail().versions;
    const int later = versions.contains(m_later) ? m_later : latestVersion();
    if (m_hasOneTick)
        return {0, later};
    const bool hasEarlier = m_earlier < later && versions.contains(m_earlier);
    return {hasEarlier ? m_earlier : versions.value(versions.indexOf(later) - 1), later};
}

models::registry::ParsedSchemaPointer SubjectView::parsed(int version) const {
    return m_catalog->versions().value(version).value_or(nullptr);
}

void SubjectView::choose(int earlier, int later) {
    showSubject(m_subject, earlier, later);
    emit versionsChosen();
}

/// A third tick replaces the earlier of the two.
void SubjectView::toggle(int version) {
    const auto [earlier, later] = comparedVersions();
    if (version != earlier && version != later)
        return choose(version, later);
    if (earlier == 0)
        return;
    m_later = version == later ? earlier : later;
    m_hasOneTick = true;
    refresh();
    emit versionsChosen();
}

QList<TopicUse> SubjectView::uses() const {
    QList<models::registry::SchemaVersion> loaded;
    for (const auto& each : m_catalog->versions())
        if (each)
            loaded.append((*each)->version);
    return m_use->uses(loaded);
}

QString SubjectView::absenceOf(int version) const {
    const auto& error = m_catalog->detail().error;
    if (error)
        return tr("This subject cannot be loaded: %1").arg(error->why);
    const auto answer = m_catalog->versions().value(version);
    return answer ? tr("Loading…")
                  : tr("Version %1 cannot be loaded: %2").arg(QString::number(version), answer.error().why);
}

void SubjectView::refresh() {
    const auto& detail = m_catalog->detail();
    const auto [earlier, later] = comparedVersions();
    m_catalog->wantVersions({later, earlier, latestVersion()});
    m_wanted = {detail.versions, {}, earlier, later, m_toggledFields, m_fields->showsExample()};
    for (const auto& [version, each] : m_catalog->versions().asKeyValueRange())
        if (each)
            m_wanted.loaded.insert(version, *each);
    m_heading->showSubject(m_subject, detail, parsed(latestVersion()), m_catalog->level());
    m_fields->setVersions(detail, later);
    m_versions->setVisible(!detail.versions.isEmpty());
    m_difference->setVisible(detail.versions.size() > 1);
    showReport();
    requestReport();
}

/// One report is made at a time. If the request changes meanwhile, only its newest state follows.
void SubjectView::requestReport() {
    if (m_isReporting || m_wanted == m_reported)
        return;
    m_isReporting = true;
    models::task::run(
        this, [request = m_wanted] { return makeReport(request); },
        [this, request = m_wanted, subject = m_subject](SubjectReport report) {
            m_isReporting = false;
            if (subject == m_subject) {
                m_reported = request;
                m_report = std::move(report);
                showReport();
            }
            requestReport();
        });
}

/// The cards keep the last report for the moment that the next one takes, unless they have to wait for the registry.
void SubjectView::showReport() {
    const auto earlier = m_reported.loaded.value(m_reported.earlier), later = m_reported.loaded.value(m_reported.shown);
    const bool hasLater = later && parsed(m_wanted.shown);
    if (!hasLater)
        m_fields->showRemark(absenceOf(m_wanted.shown));
    else if (m_wanted.wantsExample && !m_reported.wantsExample)
        m_fields->showRemark(tr("Loading…"));
    else
        m_fields->showVersion(later, m_report);

    if (m_wanted.earlier == 0)
        m_difference->showRemark(tr("Tick another version to compare it with version %1.").arg(m_wanted.shown));
    else if (!hasLater || !earlier || !parsed(m_wanted.earlier))
        m_difference->showRemark(absenceOf(hasLater ? m_wanted.earlier : m_wanted.shown));
    else
        m_difference->showDifference(earlier, later, m_report.changes,
                                     m_catalog->detail().effectiveLevel(m_catalog->level()),
                                     m_referrers.isEmpty() ? m_topics.value(0) : QString());
    showUse();
}

void SubjectView::showUse() {
    const auto topics = uses();
    const auto groups = m_use->readersOf(topics);
    const bool hasShares = !topics.isEmpty() && (m_referrers.isEmpty() || !topics.first().counts.isEmpty());
    const bool knowsAllVersions = !m_wanted.versions.isEmpty() && m_wanted.loaded.size() == m_wanted.versions.size();
    m_versions->showVersions(*m_catalog, m_report.summaries, {m_wanted.earlier, m_wanted.shown},
                             hasShares ? std::optional(topics.first()) : std::nullopt);
    m_usedBy->showUsers({topics, groups, m_referrers, static_cast<bool>(m_session->topics()), knowsAllVersions},
                        *m_use);
    m_difference->changes()->setReaders(groups);
    emit readersChanged();
}

} // namespace ui::schemas
