// The routes that take a schema: registration, lookup and the compatibility check.
#include "app/registry/api.h"
#include "app/registry/contract.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <tuple>

namespace app::registry {

namespace {

constexpr std::size_t kParsedMax = 2000;
constexpr std::size_t kReferencesMax = 1000;
constexpr const char* kContractSettings[] = {"defaultMetadata", "overrideMetadata", "defaultRuleSet",
                                             "overrideRuleSet"};

/// The reply to a registration.
Json registered(const Version& version, const HttpRequest& request) {
    Json answer{{"id", version.id}};
    if (request.acceptsMore)
        answer["guid"] = guidOf(version);
    return answer;
}

bool isSameText(const Version& a, const Version& b) {
    return a.type == b.type && a.schema == b.schema && a.references == b.references && hasSameContract(a, b);
}

std::vector<Reference> sortedReferences(std::vector<Reference> references) {
    std::ranges::sort(references, {},
                      [](const Reference& each) { return std::tie(each.name, each.subject, each.version); });
    const auto duplicates = std::ranges::unique(references);
    references.erase(duplicates.begin(), duplicates.end());
    return references;
}

} // namespace

std::vector<NamedText> Api::referencesOf(const std::string& subject, const std::vector<Reference>& references) const {
    std::vector<NamedText> texts;
    std::vector<std::pair<std::string, Reference>> todo; ///< with the subject that refers
    todo.reserve(references.size());
    for (const auto& reference : references)
        todo.emplace_back(subject, reference);
    for (std::size_t i = 0; i < todo.size() && texts.size() < kReferencesMax; ++i) {
        const auto [from, reference] = todo[i];
        if (std::ranges::find(texts, reference.name, &NamedText::name) != texts.end())
            continue;
        const std::string target = resolveSubject(from, reference.subject);
        const auto* found = m_subjects.find(target, reference.version);
        if (found == nullptr)
            throw Failure{42201, fmt::format("No schema reference found for subject \"{}\" and version {}",
                                             reference.subject, reference.version)};
        texts.push_back({reference.name, found->schema});
        for (const auto& further : found->references)
            todo.emplace_back(target, further);
    }
    return texts;
}

/// Null: other registries took what this one cannot read. Then nothing is compared with it.
SchemaPointer Api::parsed(const std::string& subject, const Version& version) const {
    std::string key = version.type + '\n' + contextOf(subject) + '\n';
    for (const auto& reference : version.references)
        key += fmt::format("{}\n{}\n{}\n", reference.name, reference.subject, reference.version);
    key += version.schema;
    {
        const std::lock_guard cache(m_cache);
        if (const auto known = m_parsed.find(key); known != m_parsed.end())
            return known->second;
    }
    SchemaPointer made;
    try {
        made = parseSchema(version.type, version.schema, referencesOf(subject, version.references)).value_or(nullptr);
    } catch (const Failure&) { // A schema that it refers to was deleted permanently.
        made = nullptr;
    }
    const std::lock_guard cache(m_cache);
    if (m_parsed.size() >= kParsedMax)
        m_parsed.clear();
    m_parsed.emplace(std::move(key), made);
    return made;
}

int Api::idOrVersion(double number) {
    if (std::abs(number) > std::numeric_limits<int>::max())
        throw Failure{42201, "An ID or a version must not be larger than 2147483647"};
    return static_cast<int>(number);
}

Api::Posted Api::posted(const HttpRequest& request, const std::string& subject, bool isNew) const {
    const Json body = Json::parse(request.body, nullptr, false);
    if (!body.is_object())
        throw Failure{400, "The request is not a JSON object"};
    Posted made;
    auto& version = made.version;
    version.type = toUpper(textOf(body, "schemaType"));
    if (version.type.empty())
        version.type = "AVRO";
    for (const auto& each :
         body.contains("references") && body.at("references").is_array() ? body.at("references") : Json::array()) {
        const auto number = each.is_object() ? each.find("version") : each.end();
        if (!each.is_object() || number == each.end() || !number->is_number_integer())
            throw Failure{42201, "A reference must have a name, subject and version"};
        Reference reference{textOf(each, "name"), textOf(each, "subject"), idOrVersion(number->get<double>())};
        // Version -1 means the latest one now. The schema must not change when that subject gets another version.
        if (const auto* target = m_subjects.find(resolveSubject(subject, reference.subject));
            reference.version == -1 && target != nullptr && target->alive())
            reference.version = target->latest()->version;
        version.references.push_back(std::move(reference));
    }
    for (const auto& [key, to] : {std::pair{"metadata", &version.metadata}, std::pair{"ruleSet", &version.ruleSet}})
        if (const auto found = body.find(key); found != body.end())
            *to = *found;
    for (const auto& [key, to] : {std::pair{"id", &version.id}, std::pair{"version", &version.version}})
        if (const auto found = body.find(key); found != body.end() && found->is_number_integer())
            *to = std::max(0, idOrVersion(found->get<double>()));
    made.normalize = hasQueryFlag(request, "normalize") || settingOf(subject, "normalize") == true;
    std::string text = textOf(body, "schema");
    // A registration without a schema changes only the metadata or rules of the latest version.
    if (const auto* found = m_subjects.find(subject); text.empty() && isNew && found != nullptr && found->alive()) {
        text = found->latest()->schema;
        version.type = found->latest()->type;
        version.references = found->latest()->references;
        made.reusesLatest = true;
    }
    if (text.empty())
        throw Failure{42201, "Empty schema"};
    auto schema =
        parseSchema(version.type, text, referencesOf(subject, version.references), isNew && !made.reusesLatest);
    if (!schema)
        throw Failure{42201,
                      fmt::format("Invalid schema of type {}, details: {}", version.type, schema.error().message)};
    made.schema = std::move(*schema);
    version.schema = made.reusesLatest ? text : made.schema->text();
    return made;
}

/// Returns the newest version that means the same as `wanted`.
const Version* Api::same(const std::string& subject, const Posted& wanted, bool deletedToo) const {
    const auto* found = m_subjects.find(subject);
    if (found == nullptr)
        return nullptr;
    std::optional<std::string> normalized;
    const Version* equivalent = nullptr;
    for (auto it = found->versions.rbegin(); it != found->versions.rend(); ++it) {
        const Version& one = it->second;
        if ((one.deleted && !deletedToo) || one.type != wanted.version.type || !hasSameContract(one, wanted.version))
            continue;
        if (isSameText(one, wanted.version))
            return &one;
        const auto schema = parsed(subject, one);
        if (!schema)
            continue;
        if (one.references == wanted.version.references && schema->identity() == wanted.schema->identity())
            return &one;
        // Classes that Avro generates have their references written out.
        const bool inlined = one.type == "AVRO" && wanted.version.references.empty() && !one.references.empty();
        const bool reordered =
            wanted.normalize && sortedReferences(one.references) == sortedReferences(wanted.version.references);
        if (equivalent != nullptr || !(inlined || reordered))
            continue;
        if (!normalized)
            normalized = wanted.schema->normalized();
        if (schema->normalized() == *normalized)
            equivalent = &one;
    }
    return equivalent;
}

/// Returns a version whose ID `wanted` can share: a deleted one of its subject, or the same text under another subject.
const Version* Api::sameInContext(const std::string& subject, const Posted& wanted) const {
    // References of a deleted version may be deleted too, so a schema that has them written out gets its own ID.
    if (const auto* deleted = same(subject, wanted, true);
        deleted != nullptr && deleted->references.empty() == wanted.version.references.empty())
        return deleted;
    const std::string context = contextOf(subject);
    for (const auto& [name, other] : m_subjects.all())
        if (contextOf(name) == context)
            for (const auto& [number, one] : other.versions)
                if (isSameText(one, wanted.version))
                    return &one;
    return nullptr;
}

/// Producers send schemas without metadata and rules, and that must not remove them.
void Api::inheritContract(const std::string& subject, Version& version) const {
    const auto* found = m_subjects.find(subject);
    if (const auto* latest = found != nullptr ? found->latest() : nullptr) {
        if (version.metadata.is_null())
            version.metadata = latest->metadata;
        if (version.ruleSet.is_null())
            version.ruleSet = latest->ruleSet;
    }
    version.metadata = mergeMetadata(mergeMetadata(settingOf(subject, "defaultMetadata"), version.metadata),
                                     settingOf(subject, "overrideMetadata"));
    version.ruleSet = mergeRuleSets(mergeRuleSets(settingOf(subject, "defaultRuleSet"), version.ruleSet),
                                    settingOf(subject, "overrideRuleSet"));
}

Json Api::lookUp(const HttpRequest& request, const std::string& subject) {
    const bool deleted = hasQueryFlag(request, "deleted");
    const std::shared_lock state(m_state);
    (void)subjectOf(subject, deleted);
    auto wanted = posted(request, subject, false);
    const auto* found = same(subject, wanted, deleted);
    if (found == nullptr) {
        inheritContract(subject, wanted.version);
        found = same(subject, wanted, deleted);
    }
    if (found == nullptr)
        throw Failure{40403, "Schema not found"};
    return described(subject, *found, request);
}

/// Compares with all of `versions` if the level is transitive, and otherwise with the last one. With a compatibility
/// group, only versions count whose metadata has the same value under that name.
std::vector<std::string> Api::incompatible(const std::string& subject, const Posted& wanted,
                                           std::vector<const Version*> versions) const {
    if (const Json group = settingOf(subject, "compatibilityGroup"); group.is_string()) {
        const std::string name = group.get<std::string>();
        std::erase_if(versions, [&](const Version* each) {
            return metadataProperty(*each, name) != metadataProperty(wanted.version, name);
        });
    }
    const Schema& schema = *wanted.schema;
    const std::string level = levelOf(subject);
    const Json policy = settingOf(subject, "compatibilityPolicy");
    const bool isLenient = policy.is_string() && toUpper(policy.get<std::string>()) == "LENIENT";
    const auto cannotRead = [isLenient](const Schema& reader, const Schema& writer) {
        return isLenient ? reader.cannotReadLeniently(writer) : reader.cannotRead(writer);
    };
    std::vector<std::string> reasons;
    const bool backward = level.starts_with("BACKWARD") || level.starts_with("FULL");
    const bool forward = level.starts_with("FORWARD") || level.starts_with("FULL");
    const bool transitive = level.ends_with("_TRANSITIVE");
    for (auto it = versions.rbegin(); it != versions.rend() && (backward || forward); ++it) {
        if (const auto earlier = parsed(subject, **it)) {
            for (const auto& why : backward ? cannotRead(schema, *earlier) : std::vector<std::string>())
                reasons.push_back(
                    fmt::format("The new schema cannot read data of version {}: {}", (*it)->version, why));
            for (const auto& why : forward ? cannotRead(*earlier, schema) : std::vector<std::string>())
                reasons.push_back(
                    fmt::format("Version {} cannot read data of the new schema: {}", (*it)->version, why));
        }
        if (!transitive || reasons.size() >= kReasonsMax)
            break;
    }
    return reasons;
}

Json Api::registerSchema(const HttpRequest& request, const std::string& subject) {
    if (subject.empty() || subject == "__GLOBAL" || subject == "__EMPTY" ||
        std::ranges::any_of(subject, [](unsigned char c) { return c < 0x20; }))
        throw Failure{42208, fmt::format("The specified subject '{}' is not a valid.", subject)};
    const std::lock_guard writing(m_writing);
    std::vector<Entry> entries;
    Json answer;
    {
        const std::shared_lock state(m_state);
        auto wanted = posted(request, subject, true);
        const bool import = modeOf(subject) == "IMPORT";
        const auto* now = m_subjects.find(subject);
        if (!import && (wanted.version.id != 0 || wanted.version.version != 0)) {
            if (wanted.version.id != 0)
                throw Failure{42205, fmt::format("Subject {} is not in import mode", subject)};
            wanted.version.version = 0;
        }
        const Version* known = nullptr;
        if (!import) {
            // A producer that still sends an earlier version gets its ID, unless the settings would change it.
            const bool hasPresets = std::ranges::any_of(
                kContractSettings, [&](const char* name) { return !settingOf(subject, name).is_null(); });
            if (!hasPresets && !wanted.reusesLatest)
                known = same(subject, wanted, false);
            inheritContract(subject, wanted.version);
        }
        if (known == nullptr)
            known = same(subject, wanted, false);
        if (known != nullptr && (wanted.version.id == 0 || wanted.version.id == known->id))
            return registered(*known, request);
        checkWritable(subject);
        std::vector<const Version*> alive;
        int last = 0;
        if (now != nullptr)
            for (const auto& [number, version] : now->versions) {
                last = number;
                if (!version.deleted)
                    alive.push_back(&version);
            }
        if (!import)
            if (const auto reasons = incompatible(subject, wanted, alive); !reasons.empty())
                throw Failure{409, fmt::format("Schema being registered is incompatible with an earlier schema for "
                                               "subject \"{}\", details: [{}]",
                                               subject, fmt::join(reasons, "; "))};
        if (wanted.version.version == 0)
            wanted.version.version = idOrVersion(last + 1.0);
        const std::string context = contextOf(subject);
        if (wanted.version.id == 0) {
            wanted.version.id = idOrVersion(m_subjects.lastId(context) + 1.0);
            if (const auto* twin = sameInContext(subject, wanted)) { // an ID has one text and one GUID
                const int number = wanted.version.version;
                wanted.version = *twin;
                wanted.version.version = number;
                wanted.version.deleted = false;
            }
        } else if (const auto& having = m_subjects.versionsWithId(context, wanted.version.id); !having.empty()) {
            const Version& other = *m_subjects.find(having.front().first, having.front().second);
            if (other.schema != wanted.version.schema || other.references != wanted.version.references)
                throw Failure{
                    42207, fmt::format("Schema already registered with id {} instead of input id", wanted.version.id)};
        }
        answer = registered(wanted.version, request);
        entries.push_back(Subjects::schemaEntry(subject, wanted.version));
    }
    write(entries);
    return answer;
}

Json Api::compatibility(const HttpRequest& request, const std::vector<std::string>& path) {
    const std::string& subject = path[2];
    const std::shared_lock state(m_state);
    std::vector<const Version*> versions;
    if (path.size() == 5) {
        // With the one that was named, whatever the level says of the others.
        if (path[4] != "latest" || (m_subjects.find(subject) != nullptr && m_subjects.find(subject)->alive()))
            versions.push_back(&versionOf(subject, path[4], false));
    } else if (const auto* found = m_subjects.find(subject)) {
        for (const auto& [number, version] : found->versions)
            if (!version.deleted)
                versions.push_back(&version);
    }
    auto wanted = posted(request, subject, true);
    inheritContract(subject, wanted.version);
    const auto reasons = incompatible(subject, wanted, versions);
    Json answer{{"is_compatible", reasons.empty()}};
    if (hasQueryFlag(request, "verbose"))
        answer["messages"] = reasons.empty() ? Json::array() : Json(reasons);
    return answer;
}

} // namespace app::registry
