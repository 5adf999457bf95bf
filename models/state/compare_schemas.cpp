#include "models/registry/delete_schemas.h"
#include "models/registry/schema_plans.h"
#include "models/registry/set_compatibility.h"
#include "models/state/add_later_schema.h"
#include "models/state/comparison.h"
#include "models/state/schema_text.h"
#include "models/state/text.h"

namespace models::state {
namespace {

using namespace Qt::StringLiterals;

/// A subject with the position of a version in the file, or with its number in the registry.
using VersionKey = std::pair<QString, int>;

/// Sorts versions so that each comes after the previous one of its subject and after those that it refers to. What is
/// part of a cycle is missing from the result. `keyOf` gives the key of each version of a subject.
QList<VersionKey> inDependencyOrder(const QMap<QString, Subject>& subjects,
                                    const std::function<int(const Subject&, qsizetype)>& keyOf) {
    QMap<VersionKey, int> waitsFor;
    QMultiHash<VersionKey, VersionKey> users;
    for (const auto& [name, subject] : subjects.asKeyValueRange())
        for (qsizetype i = 0; i < subject.versions.size(); ++i)
            waitsFor.insert({name, keyOf(subject, i)}, 0);
    for (const auto& [name, subject] : subjects.asKeyValueRange())
        for (qsizetype i = 0; i < subject.versions.size(); ++i) {
            QList<VersionKey> needed;
            if (i > 0)
                needed.append({name, keyOf(subject, i - 1)});
            for (const auto& reference : subject.versions[i].references)
                needed.append({reference.subject, reference.version});
            for (const auto& key : std::as_const(needed))
                if (waitsFor.contains(key)) {
                    ++waitsFor[{name, keyOf(subject, i)}];
                    users.insert(key, {name, keyOf(subject, i)});
                }
        }
    QList<VersionKey> order = waitsFor.keys(0);
    for (qsizetype i = 0; i < order.size(); ++i) {
        auto next = users.values(order[i]);
        std::ranges::sort(next);
        for (const auto& user : std::as_const(next))
            if (--waitsFor[user] == 0)
                order.append(user);
    }
    return order;
}

class SchemaComparer {
public:
    SchemaComparer(Comparison& comparison, registry::SubjectClient& client)
        : m_comparison(comparison)
        , m_client(client)
        , m_declared(comparison.declared.schemas->subjects.value_or(QMap<QString, Subject>()))
        , m_actual(*comparison.actual.state.schemas->subjects) {}

    Result<void> compare() {
        const QString& global = m_comparison.declared.schemas->compatibility;
        if (!global.isEmpty() && m_comparison.managesWholeCluster())
            compareLevel({}, global, m_comparison.actual.state.schemas->compatibility,
                         m_comparison.lineOf(Kind::Schemas, {}));
        if (!m_comparison.declared.schemas->subjects)
            return {};
        for (const auto& [name, subject] : m_declared.asKeyValueRange())
            if (m_comparison.manages(name) && !m_comparison.isUnreadable(Kind::Schemas, name, subject.line)) {
                m_managed.insert(name);
                compareLevel(name, subject.compatibility, TRY(levelOf(name)), subject.line);
            }
        const auto order =
            inDependencyOrder(m_declared, [](const Subject&, qsizetype i) { return static_cast<int>(i) + 1; });
        for (const auto& key : order)
            TRY(findRegistered(key));
        for (const auto& key : order)
            if (m_managed.contains(key.first) && key.second > m_lastFound.value(key.first))
                TRY(add(key));
        reportCycles(order);
        prune();
        return {};
    }

private:
    /// A subject without versions can have a level, too.
    Result<QString> levelOf(const QString& name) {
        return m_actual.contains(name) ? m_actual.value(name).compatibility : m_client.level(name);
    }

    void compareLevel(const QString& name, const QString& declared, const QString& actual, int line) {
        if (declared == actual)
            return;
        const Difference difference{Difference::Action::Update,
                                    Kind::Schemas,
                                    name.isEmpty() ? Text::tr("all subjects") : name,
                                    u"compatibility"_s,
                                    actual,
                                    declared,
                                    {},
                                    line};
        if (!declared.isEmpty())
            m_comparison.add(difference);
        else if (!m_comparison.unlisted(difference))
            return;
        m_changedLevels.insert(name);
        m_comparison.addChange(Stage::Schemas, registry::SetCompatibility{name, declared});
    }

    /// The version with the registry's numbers in its references. NotFound if one of them will not be there.
    [[nodiscard]] Result<registry::SchemaDraft> resolved(const VersionKey& key) const {
        auto draft = compactSchema(m_declared.value(key.first).versions.at(key.second - 1));
        for (auto& reference : draft.references) {
            const int given = reference.version;
            if (m_declared.contains(reference.subject))
                reference.version = m_numbers.value({reference.subject, given});
            else if (!m_actual.value(reference.subject).numbers.contains(given))
                reference.version = 0;
            if (reference.version == 0)
                return fail(ErrorCode::NotFound, {},
                            Text::tr("It refers to version %1 of %2, which the registry does not have.")
                                .arg(QString::number(given), reference.subject));
        }
        return draft;
    }

    Result<void> findRegistered(const VersionKey& key) {
        const auto subject = m_actual.constFind(key.first);
        const auto draft = resolved(key);
        if (subject == m_actual.cend() || !draft)
            return {};
        int number = 0;
        for (qsizetype i = 0; i < subject->versions.size() && number == 0; ++i) {
            const qsizetype place =
                (i + key.second - 1) % subject->versions.size(); // It is probably in the same place.
            if (compactSchema(subject->versions[place]) == *draft)
                number = subject->numbers[place];
        }
        if (number == 0) { // Only the registry knows which different texts mean the same.
            const auto found = m_client.find(key.first, *draft);
            if (!found && found.error().code != ErrorCode::Invalid)
                return std::unexpected(found.error());
            number = found.value_or(0);
        }
        if (number > 0) {
            m_numbers.insert(key, number);
            m_lastFound.insert(key.first, key.second);
        }
        return {};
    }

    /// Versions before the last registered one are never added, because they would become the latest.
    Result<void> add(const VersionKey& key) {
        const QString& name = key.first;
        Difference difference{.action = Difference::Action::Create,
                              .kind = Kind::Schemas,
                              .name = name,
                              .line = m_comparison.lineOf(Kind::Schemas, name, QString::number(key.second))};
        const auto draft = resolved(key);
        if (!draft) {
            m_comparison.impossible(
                difference, draft.error().why,
                Text::tr("Versions of these subjects are skipped, because what they refer to is missing: %1."), name);
            return {};
        }
        const bool followsStep =
            m_newest.contains(name) || m_changedLevels.contains(name) || m_changedLevels.contains(QString()) ||
            std::ranges::any_of(draft->references, [this](const registry::SchemaReference& reference) {
                return m_added.contains({reference.subject, reference.version});
            });
        if (!m_newest.contains(name)) {
            const auto all = TRY(registry::versionsOf(m_client, name, true));
            m_newest.insert(name, all.isEmpty() ? 0 : std::ranges::max(all));
        }
        const int number = ++m_newest[name];
        m_numbers.insert(key, number);
        m_added.insert({name, number});
        difference.property = registry::versionText(number);
        difference.declared = draft->type;
        if (!followsStep) {
            if (const auto problems = TRY(m_client.problems(name, *draft)); !problems.isEmpty()) {
                m_comparison.impossible(difference, problems.mid(0, 3).join(u' '), {}, name);
                return {};
            }
        }
        m_comparison.add(difference);
        const registry::AddSchema change{name, *draft};
        m_comparison.addChange(
            Stage::Schemas, followsStep ? operations::Change(AddLaterSchema{change, number, !m_actual.contains(name)})
                                        : operations::Change(change));
        return {};
    }

    void reportCycles(const QList<VersionKey>& order) {
        const QSet<VersionKey> sorted(order.begin(), order.end());
        for (const auto& [name, subject] : m_declared.asKeyValueRange())
            if (m_managed.contains(name) && !sorted.contains({name, static_cast<int>(subject.versions.size())}))
                m_comparison.impossible({.kind = Kind::Schemas, .name = name, .line = subject.line},
                                        Text::tr("Its references lead into a cycle."), {}, name);
    }

    /// Subjects that the file lacks are unlisted, and so are versions that are newer than all of the file's. A file
    /// need not list a subject's older versions.
    [[nodiscard]] QMap<QString, QList<int>> unlistedVersions() const {
        QMap<QString, QList<int>> all;
        for (const auto& [name, subject] : m_actual.asKeyValueRange()) {
            const bool isDeclared = m_declared.contains(name);
            if (!m_comparison.manages(name) || (isDeclared && (!m_lastFound.contains(name) || m_newest.contains(name))))
                continue;
            int newestListed = 0;
            for (int position = 1; position <= m_lastFound.value(name); ++position)
                newestListed = std::max(newestListed, m_numbers.value({name, position}));
            for (const int number : subject.numbers)
                if (number > newestListed)
                    all[name].append(number);
        }
        return all;
    }

    void prune() {
        auto order =
            inDependencyOrder(m_actual, [](const Subject& subject, qsizetype i) { return subject.numbers[i]; });
        std::ranges::reverse(order); // The registry deletes no version that another one refers to.
        const auto unlisted = unlistedVersions();
        QHash<QString, QString> keptFor; // By subject, a subject that stays and refers to one of its unlisted versions.
        const auto noteReferences = [&](const QString& name, const registry::SchemaDraft& version) {
            for (const auto& reference : version.references)
                if (unlisted.value(reference.subject).contains(reference.version))
                    keptFor.insert(reference.subject, name);
        };
        for (const auto& [name, subject] : m_declared.asKeyValueRange())
            for (int position = 1; position <= subject.versions.size(); ++position)
                noteReferences(name, resolved({name, position}).value_or(registry::SchemaDraft()));
        for (const auto& [name, number] : std::as_const(order))
            if (const Subject subject = m_actual.value(name);
                keptFor.contains(name) || !unlisted.value(name).contains(number))
                noteReferences(name, subject.versions[subject.numbers.indexOf(number)]);
        QSet<QString> deleted;
        for (const auto& [name, numbers] : unlisted.asKeyValueRange()) {
            Difference difference{.kind = Kind::Schemas,
                                  .name = name,
                                  .actual = Text::tr("version %1").arg(registry::versionsText(numbers))};
            if (keptFor.contains(name))
                difference.note = Text::tr("It is kept, because %1 refers to it.").arg(keptFor.value(name));
            if (m_comparison.unlisted(difference))
                deleted.insert(name);
        }
        for (const auto& [name, number] : std::as_const(order))
            if (deleted.contains(name) && number == unlisted.value(name).constFirst())
                m_comparison.addChange(Stage::OldSchemas, registry::DeleteSchemas{name, unlisted.value(name)});
    }

    Comparison& m_comparison;
    registry::SubjectClient& m_client;
    const QMap<QString, Subject> m_declared;
    const QMap<QString, Subject>& m_actual;
    QSet<QString> m_managed;
    QSet<QString> m_changedLevels;    ///< An empty name stands for the global level.
    QHash<VersionKey, int> m_numbers; ///< By position: the number that a version has, or will get.
    QHash<QString, int> m_lastFound;  ///< The position of a subject's last version that is registered.
    QHash<QString, int> m_newest;     ///< For subjects that get versions, the highest number so far.
    QSet<VersionKey> m_added;         ///< By number.
};

} // namespace

Result<void> compareSchemas(Comparison& comparison) {
    if (comparison.actual.state.schemas) {
        auto* client = TRY(registry::registryOf(comparison.context, titleOf(Kind::Schemas)));
        return SchemaComparer(comparison, *client).compare();
    }
    int count = 0;
    for (const auto& name : comparison.declared.schemas->subjects.value_or(QMap<QString, Subject>()).keys())
        count += comparison.manages(name) ? 1 : 0;
    if (count > 0)
        comparison.impossible({.kind = Kind::Schemas, .line = comparison.lineOf(Kind::Schemas, {})},
                              Text::tr("The connection has no schema registry."),
                              Text::tr("This cluster has no schema registry, so it gets none of the file's %1."),
                              Text::tr("%n subject(s)", nullptr, count));
    return {};
}

} // namespace models::state
