#include "ui/shell/tab.h"

#include "ui/shell/stored_places.h"
#include "ui/shell/window_language.h"
#include "ui/widgets/table_export.h"

#include <QJsonArray>
#include <QStackedWidget>
#include <QTimer>

namespace ui::shell {

using namespace Qt::StringLiterals;

namespace {

constexpr int kTickMs = 250;
constexpr int kHistoryMax = 200;
constexpr int kSavedStepsMax = 20; ///< In each direction.

// A link's length is limited, but a query's is not, so places are saved as objects.
QJsonObject placeToJson(const Location& place) {
    QJsonObject view;
    for (auto it = place.view.cbegin(); it != place.view.cend(); ++it)
        view.insert(it.key(), it.value());
    return {{u"kind"_s, place.kind}, {u"name"_s, place.name}, {u"view"_s, view}};
}

Location placeFromJson(const QString& cluster, const QJsonObject& json) {
    Location place{cluster, json[u"kind"].toString(), json[u"name"].toString(), {}};
    const QJsonObject view = json[u"view"].toObject();
    for (auto it = view.begin(); it != view.end(); ++it)
        place.view.insert(it.key(), it.value().toString());
    return place;
}

} // namespace

Tab::Tab(PageContext& window, const PageRegistry& specs, QStackedWidget* stack, QObject* parent)
    : QObject(parent)
    , m_window(window)
    , m_specs(specs)
    , m_stack(stack)
    , m_tick(new QTimer(this)) {
    m_actions.setWindowRegistry(&window.actions());
    m_tick->setInterval(kTickMs);
}

void Tab::setState(const Location& place, const QString& key, const QVariant& value) {
    m_window.setState(place, key, value);
}

void Tab::setTabState(const QString& key, const QVariant& value) {
    const QJsonValue json = QJsonValue::fromVariant(value);
    if (json.isNull())
        m_state.remove(key);
    else
        m_state.insert(key, json);
    emit stateChanged();
}

QObject* Tab::tickSource() {
    return m_tick;
}

void Tab::onTick(QWidget* receiver, std::function<void()> f) {
    connect(m_tick, &QTimer::timeout, receiver, [receiver, f = std::move(f)] {
        if (receiver->isVisible())
            f();
    });
}

void Tab::setTicking(bool ticking) {
    if (ticking != m_tick->isActive())
        ticking ? m_tick->start() : m_tick->stop();
}

Location Tab::location() const {
    return m_page ? m_page->location() : historyAt(0);
}

QMap<QString, QString> Tab::workByKind() const {
    QMap<QString, QString> work = m_savedWork;
    for (auto it = m_pages.cbegin(); it != m_pages.cend(); ++it)
        if (const QString word = it.value()->workInProgress(); !word.isEmpty())
            work.insert(it.key(), word);
    return work;
}

QString Tab::workInProgress() const {
    const auto work = workByKind();
    return work.isEmpty() ? QString() : work.value(historyAt(0).kind, work.first());
}

Location Tab::lastLocationOf(const QString& kind) const {
    if (const Page* page = m_pages.value(kind))
        return page->location();
    for (auto it = m_history.crbegin(); it != m_history.crend(); ++it)
        if (it->kind == kind)
            return *it;
    return {m_cluster, kind, {}, {}};
}

bool Tab::accepts(const Location& target, bool askedByPage) const {
    auto work = workByKind();
    if (target.cluster != m_cluster) {
        if (m_cluster.isEmpty())
            return work.isEmpty() && historyAt(0).kind != kAllClusters;
        work.remove(target.kind); // The page takes its own work along.
        return askedByPage && work.isEmpty() && target.kind == historyAt(0).kind && !target.cluster.isEmpty();
    }
    const QString family = m_specs.familyOf(target.kind);
    return std::ranges::all_of(work.keys(), [&](const QString& kind) {
        const Location busy = lastLocationOf(kind);
        if (kind == target.kind)
            return target == busy || (target.view.isEmpty() && (target.name.isEmpty() || target.name == busy.name));
        return !family.isEmpty() && family == m_specs.familyOf(kind) &&
               (family != kTopicFamily || target.name == busy.name);
    });
}

Location Tab::subTabLocation(const PageSpec& spec) const {
    const Location here = location();
    Location last = lastLocationOf(spec.kind);
    const PageSpec* shown = m_specs.find(here.kind);
    const bool sameSubject = shown != nullptr && !spec.about.isEmpty() && shown->about == spec.about;
    const bool sharesName = spec.subTab.family == kTopicFamily || (sameSubject && spec.about != kAboutTopic);
    // The other ways to send follow the topic that a message is being composed for.
    const bool follows = sameSubject && shown->requiresName && !here.name.isEmpty();
    if (sharesName || follows ? last.name != here.name : sameSubject && last.name.isEmpty())
        return {m_cluster, spec.kind, here.name, {}};
    return last;
}

void Tab::noteLocation() {
    if (m_page && m_at >= 0 && !m_opening)
        m_history[m_at] = m_page->location();
}

bool Tab::visit(const Location& target, bool reopen) {
    noteLocation();
    const bool keepsWork = target.cluster == m_cluster && workByKind().contains(target.kind);
    const Location wanted = keepsWork ? lastLocationOf(target.kind) : target;
    if (!show(wanted, reopen && !keepsWork))
        return false;
    if (historyAt(0) != wanted) {
        m_history.resize(m_at + 1);
        m_history.append(wanted);
        if (m_history.size() > kHistoryMax)
            m_history.removeFirst();
        m_at = static_cast<int>(m_history.size()) - 1;
    }
    updateLabel();
    emit stateChanged();
    return true;
}

bool Tab::load() {
    if (!m_page && !show(historyAt(0), true))
        return false;
    updateLabel();
    return true;
}

void Tab::step(int by) {
    noteLocation();
    Location target = historyAt(by);
    if (workByKind().contains(target.kind))
        target = lastLocationOf(target.kind);
    if (!show(target, false))
        return;
    m_at += by;
    updateLabel();
    emit stateChanged();
}

bool Tab::show(const Location& target, bool reopen) {
    const PageSpec* spec = m_specs.find(target.kind);
    if (spec == nullptr)
        return false;
    Page* page = target.cluster == m_cluster ? m_pages.value(target.kind) : nullptr;
    if (page == nullptr) {
        page = spec->make(*this, target.cluster, m_stack);
        if (page == nullptr)
            return false;
        if (target.cluster != m_cluster)
            moveTo(target);
        adopt(page, target.kind);
        widgets::describeExports(page, [this, page] {
            const auto sureness = page->certainty();
            const bool lacksRows = sureness.kind == models::Certainty::Kind::AtLeast && !sureness.reason.isEmpty();
            const QString caveat =
                lacksRows ? tr("They are incomplete, because %1.").arg(sureness.reason) : models::explanation(sureness);
            return widgets::ExportOrigin{m_label.title, caveat, [this](const QString& text, bool isComplete) {
                                             notify({text, isComplete ? theme::Tone::Good : theme::Tone::Warn});
                                         }};
        });
        reopen = true;
    }
    m_page = page;
    if (reopen || page->location() != target) {
        const bool wasOpening = std::exchange(m_opening, true);
        page->open(target);
        m_opening = wasOpening;
    }
    return true;
}

void Tab::moveTo(const Location& target) {
    releasePages();
    m_cluster = target.cluster;
    m_history.clear();
    m_at = -1;
    m_savedWork.clear();
    for (const QString& key : m_state.keys())
        if (!key.startsWith(target.kind))
            m_state.remove(key);
}

void Tab::adopt(Page* page, const QString& kind) {
    m_pages.insert(kind, page);
    m_savedWork.remove(kind);
    m_stack->addWidget(page);
    connect(page, &Page::headerChanged, this, [this, page] {
        if (m_opening)
            return;
        updateLabel();
        if (page == m_page)
            emit headerChanged();
    });
    connect(page, &Page::locationChanged, this, [this, page] {
        if (page != m_page || m_opening)
            return;
        noteLocation();
        updateLabel();
        emit headerChanged();
        emit stateChanged();
    });
}

void Tab::updateLabel() {
    const Location here = location();
    const PageSpec* spec = m_specs.find(here.kind);
    if (spec == nullptr)
        return;
    TabLabel label = m_label;
    const bool ofTopic = spec->subTab.family == kTopicFamily && !here.name.isEmpty();
    if (m_page) {
        label.title = m_page->tabTitle();
        if (label.title.isEmpty())
            label.title = ofTopic ? here.name : m_page->header().title;
        label.icon = m_page->tabIcon();
    }
    if (label.title.isEmpty())
        label.title = here.name.isEmpty() ? spec->name() : here.name;
    if (label.title.isEmpty()) // The program's own pages have no name in the registry.
        label.title = u"Samsa"_s;
    if (label.icon.isEmpty())
        label.icon = spec->icon;
    if (const PageSpec* entry = m_specs.sidebarEntryOf(here.kind); label.icon.isEmpty() && entry != nullptr)
        label.icon = entry->icon;
    label.note = workInProgress();
    if (label.note.isEmpty() && ofTopic && spec->subTab.position > 0)
        label.note = spec->subTab.title;
    if (label == m_label)
        return;
    m_label = label;
    emit labelChanged();
    emit stateChanged();
}

void Tab::releasePages() {
    noteLocation();
    const auto work = workByKind();
    for (auto it = work.cbegin(); it != work.cend(); ++it)
        if (m_specs.find(it.key())->savesWork)
            m_savedWork.insert(it.key(), it.value());
    m_page.clear();
    emit pagesReleased();
    for (Page* page : std::exchange(m_pages, {})) {
        page->disconnect(this);
        page->hide();
        m_stack->removeWidget(page);
        page->deleteLater(); // One of its functions may be running.
    }
    updateLabel();
}

void Tab::forgetState() {
    m_state = {};
    m_savedWork.clear();
    m_history.clear();
    m_at = -1;
}

QJsonObject Tab::toJson() const {
    const int first = std::max(0, m_at - kSavedStepsMax);
    const Location here = location();
    QJsonArray history;
    for (int i = first; i < m_history.size() && i <= m_at + kSavedStepsMax; ++i)
        history.append(placeToJson(i == m_at ? here : m_history[i]));
    QJsonObject saved;
    const auto work = workByKind();
    for (auto it = work.cbegin(); it != work.cend(); ++it)
        if (m_specs.find(it.key())->savesWork)
            saved.insert(it.key(), it.value());
    return {{u"cluster"_s, m_cluster},
            {u"history"_s, history},
            {u"at"_s, m_at - first},
            {u"state"_s, m_state},
            {u"work"_s, saved},
            {u"title"_s, m_label.title},
            {u"language"_s, windowLanguageCode()},
            {u"icon"_s, m_label.icon}};
}

bool Tab::restore(const QJsonObject& json) {
    m_cluster = json[u"cluster"].toString();
    const QJsonArray history = json[u"history"].toArray();
    const int at = json[u"at"].toInt();
    for (int i = 0; i < history.size(); ++i) {
        const auto place = m_specs.resolve(migratedPlace(placeFromJson(m_cluster, history[i].toObject())));
        if (!place || place->cluster != m_cluster)
            continue;
        m_history.append(*place);
        if (i <= at || m_at < 0)
            m_at = static_cast<int>(m_history.size()) - 1;
    }
    m_state = json[u"state"].toObject();
    const QJsonObject work = json[u"work"].toObject();
    for (auto it = work.begin(); it != work.end(); ++it)
        if (m_specs.find(it.key()) != nullptr)
            m_savedWork.insert(it.key(), tr("draft"));
    // A title of another language gives way to the name of the place, until the page is made and words a new one.
    const bool isOfThisLanguage = json[u"language"].toString(u"en"_s) == windowLanguageCode();
    m_label = {isOfThisLanguage ? json[u"title"].toString() : QString(), json[u"icon"].toString(), {}};
    updateLabel();
    return m_at >= 0;
}

QJsonObject Tab::jsonOf(const Location& place) {
    return {{u"cluster"_s, place.cluster}, {u"history"_s, QJsonArray{placeToJson(place)}}};
}

} // namespace ui::shell
