#include "app/registry/json_comparison.h"

#include "app/registry/schema_language.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <tuple>

namespace app::registry {

namespace {

constexpr int kComparisonDepthMax = 400;

/// Where in the data a comparison is, and where its reasons go.
struct Report {
    std::vector<std::string>* reasons = nullptr; ///< null if only the verdict counts
    std::string path = {};

    [[nodiscard]] Report at(const std::string& step) const { return reasons ? Report{reasons, path + step} : Report(); }
    [[nodiscard]] Report atProperty(const std::string& name) const { return at(path.empty() ? name : '.' + name); }
    /// Returns false.
    [[nodiscard]] bool refuse(const std::string& why) const {
        if (reasons != nullptr && reasons->size() < kReasonsMax)
            reasons->push_back((path.empty() ? std::string() : path + ": ") + why);
        return false;
    }
};

bool keepsValues(const SchemaPart& r, const SchemaPart& w, const Report& report) {
    const Json allowed = r.values(), before = w.values();
    if (allowed.empty())
        return true;
    if (before.empty())
        return report.refuse(fmt::format("only {} is allowed, but any value was allowed before", jsonExcerpt(allowed)));
    std::string missing;
    for (const auto& value : before)
        if (std::find(allowed.begin(), allowed.end(), value) == allowed.end())
            missing += (missing.empty() ? "" : ", ") + jsonExcerpt(value);
    return missing.empty() || report.refuse(fmt::format("{} is no longer allowed", missing));
}

bool refuseKeyword(const SchemaPart& r, const SchemaPart& w, const char* name, const Report& report) {
    return report.refuse(fmt::format("{} is {}, previously {}", name, jsonExcerpt(r[name]),
                                     w[name].is_null() ? "not set" : jsonExcerpt(w[name])));
}

bool keepsLimits(const SchemaPart& r, const SchemaPart& w, const char* lower, const char* upper, const Report& report) {
    bool all = true;
    for (const char* name : {lower, upper}) {
        const Json &now = r[name], &before = w[name];
        // In draft 4, exclusiveMinimum and exclusiveMaximum are flags.
        const bool narrower = now.is_number() ? !before.is_number() || (name == upper ? now < before : before < now)
                                              : now == true && before != true;
        if (narrower)
            all = refuseKeyword(r, w, name, report);
    }
    return all;
}

bool keepsMultiples(const SchemaPart& r, const SchemaPart& w, const Report& report) {
    const Json &now = r["multipleOf"], &before = w["multipleOf"];
    if (!now.is_number() || now == before)
        return true;
    // Decimal fractions are not exact in binary: 0.3 / 0.1 is 2.9999999999999996.
    const double ratio = before.is_number() && now != 0 ? before.get<double>() / now.get<double>() : 0;
    return (ratio >= 1 && std::abs(ratio - std::round(ratio)) <= ratio * 1e-14) ||
           refuseKeyword(r, w, "multipleOf", report);
}

std::size_t distinctBranches(const SchemaPart& choice) {
    std::set<std::string> texts;
    for (const auto& branch : choice.branches())
        texts.insert(branch.dump(-1, ' ', false, Json::error_handler_t::replace));
    return texts.size();
}

/// In all functions, `r` is the reader's schema and `w` the writer's.
class JsonComparison {
public:
    explicit JsonComparison(JsonPolicy policy)
        : m_isLenient(policy == JsonPolicy::Lenient) {}

    bool allows(const SchemaPart& r, const SchemaPart& w, const Report& report) {
        // A pair that is met again while it is being compared is assumed to fit, which ends the recursion.
        const auto [entry, isNew] = m_known.try_emplace({r.json, r.kind, w.json, w.kind, w.onlyType});
        Verdict& verdict = entry->second;
        if (!isNew && verdict.fits)
            return true;
        if (!isNew && (verdict.explained || report.reasons == nullptr))
            return report.refuse("it allows less than before");
        verdict = {true, report.reasons != nullptr};
        ++m_depth;
        verdict.fits = m_depth > kComparisonDepthMax ? report.refuse("the schema refers to itself too deeply")
                                                     : allowsAllParts(r, w, report);
        --m_depth;
        return verdict.fits;
    }

private:
    using Kind = SchemaPart::Kind;

    /// Each part of the reader must follow from some part of the writer.
    bool allowsAllParts(const SchemaPart& r, const SchemaPart& w, const Report& report) {
        auto given = w.parts();
        if (std::ranges::any_of(given, [](const SchemaPart& part) { return *part.json == false; }))
            return true;
        if (given.empty()) {
            given.push_back(w.anything());
            given.back().kind = Kind::Keywords;
        }
        bool all = true;
        for (const auto& needed : r.parts()) {
            if (given.size() == 1) {
                all = allowsPart(needed, given.front(), report) && all;
                continue;
            }
            if (needed.kind == Kind::OneOf && std::ranges::none_of(given, &SchemaPart::isChoice) &&
                countBranchesFor(needed, w) > 1) {
                all = report.refuse("existing data matches several alternatives of oneOf");
                continue;
            }
            if (std::ranges::any_of(given, [&](const SchemaPart& part) { return allows(needed, part, {}); }) ||
                (needed.isChoice() && hasBranchFor(needed, w)))
                continue;
            // The part of the same kind is most likely the one that was changed.
            const auto closest = std::ranges::find(given, needed.isChoice(), &SchemaPart::isChoice);
            (void)allows(needed, closest != given.end() ? *closest : given.front(), report);
            all = false;
        }
        return all;
    }

    bool hasBranchFor(const SchemaPart& r, const SchemaPart& w) {
        return std::ranges::any_of(r.branches(), [&](const Json& branch) { return allows(r.child(branch), w, {}); });
    }

    std::ptrdiff_t countBranchesFor(const SchemaPart& r, const SchemaPart& w) {
        return std::ranges::count_if(r.branches(), [&](const Json& branch) { return allows(r.child(branch), w, {}); });
    }

    bool allowsPart(const SchemaPart& r, const SchemaPart& w, const Report& report) {
        if (*r.json == false)
            return report.refuse("nothing is allowed there");
        if (w.isChoice())
            return allowsEachBranch(r, w, report);
        if (!r.isChoice())
            return allowsKeywords(r, w, report);
        if (hasBranchFor(r, w))
            return true;
        const auto types = w.types();
        const auto hasBranchForType = [&](const std::string& type) {
            SchemaPart narrowed = w;
            narrowed.onlyType = type;
            return hasBranchFor(r, narrowed);
        };
        return (types.size() > 1 && std::ranges::all_of(types, hasBranchForType)) ||
               report.refuse("none of its alternatives allows what was allowed before");
    }

    bool allowsEachBranch(const SchemaPart& r, const SchemaPart& w, const Report& report) {
        if (r.kind == Kind::OneOf && w.kind == Kind::AnyOf && w.branches().size() > 1)
            return report.refuse("anyOf became oneOf, which rejects data that matches several alternatives");
        if (r.isChoice() && distinctBranches(r) < distinctBranches(w))
            return report.refuse("it has fewer alternatives than before");
        bool all = true;
        for (const auto& branch : w.branches())
            all = allows(r, w.child(branch), report) && all;
        return all;
    }

    bool allowsKeywords(const SchemaPart& r, const SchemaPart& w, const Report& report) {
        const auto allowed = r.types(), before = w.types();
        for (const auto& type : before)
            if (!allowed.empty() && !allowed.contains(type) && !(type == "integer" && allowed.contains("number")))
                return report.refuse(fmt::format("{} is no longer allowed", type));
        if (before.empty() && !allowed.empty())
            return report.refuse("any type was allowed before");
        bool all = keepsValues(r, w, report);
        // The roles are swapped under "not": what is excluded now must have been excluded before.
        if (!r["not"].is_null() && (w["not"].is_null() || !allows(w.child(w["not"]), r.child(r["not"]), {})))
            all = report.refuse("\"not\" excludes more than before");
        if (!r["if"].is_null() && w["if"].is_null())
            all = report.refuse("the condition in \"if\" is new");
        const auto had = [&before](const char* type) { return before.empty() || before.contains(type); };
        if (had("string")) {
            all = keepsLimits(r, w, "minLength", "maxLength", report) && all;
            if (!r["pattern"].is_null() && r["pattern"] != w["pattern"])
                all = refuseKeyword(r, w, "pattern", report);
        }
        if (had("number") || had("integer")) {
            all = keepsLimits(r, w, "minimum", "maximum", report) && all;
            all = keepsLimits(r, w, "exclusiveMinimum", "exclusiveMaximum", report) && all;
            all = keepsMultiples(r, w, report) && all;
        }
        if (had("object")) {
            all = keepsLimits(r, w, "minProperties", "maxProperties", report) && all;
            all = allowsProperties(ObjectShape(r), ObjectShape(w), report) && all;
            all = keepsDependencies(r, w, report) && all;
        }
        if (had("array"))
            all = allowsItems(r, w, report) && all;
        return all;
    }

    bool allowsProperties(const ObjectShape& r, const ObjectShape& w, const Report& report) {
        bool all = true;
        for (const auto& [name, schema] : r.properties) {
            const Report here = report.atProperty(name);
            const auto before = w.properties.find(name);
            const bool isNew = before == w.properties.end();
            if (isNew ? !allowsNewProperty(name, schema, w, here) : !allows(schema, before->second, here))
                all = false;
            else if (r.required.contains(name) && !w.required.contains(name) && !schema.hasDefault())
                all = here.refuse(isNew ? "the property is new, required and has no default"
                                        : "the property is now required");
        }
        for (const auto& [name, schema] : w.properties)
            if (!r.properties.contains(name))
                all = allowsRemovedProperty(name, schema, r, report.atProperty(name)) && all;
        if ((*r.rest.json == false || w.rest.parts().empty()) && !allows(r.rest, w.rest, {}))
            return m_isLenient ? all
                               : report.refuse("additional properties are no longer allowed, or are more restricted");
        return allows(r.rest, w.rest, report.at(".*")) && all;
    }

    /// As in Confluent's registry, an object with patternProperties and no schema for other properties counts as
    /// closed.
    static bool isClosedByPatterns(const ObjectShape& shape) {
        return !shape.owner["patternProperties"].empty() && !shape.rest.json->is_object();
    }

    bool allowsNewProperty(const std::string& name, const SchemaPart& schema, const ObjectShape& w,
                           const Report& report) {
        if (const auto patterns = w.patternsFor(name); !patterns.empty())
            return std::ranges::all_of(patterns, [&](const SchemaPart& each) { return allows(schema, each, {}); }) ||
                   report.refuse("the property is new and allows less than patternProperties did");
        if (isClosedByPatterns(w) || (m_isLenient && w.rest.parts().empty()) || allows(schema, w.rest, {}))
            return true;
        return report.refuse(w.rest.parts().empty()
                                 ? "the property is new, and existing data may contain anything under this name, "
                                   "because additionalProperties was not false"
                                 : "the property is new and allows less than additionalProperties did");
    }

    bool allowsRemovedProperty(const std::string& name, const SchemaPart& schema, const ObjectShape& r,
                               const Report& report) {
        if (const auto patterns = r.patternsFor(name); !patterns.empty())
            return std::ranges::all_of(patterns, [&](const SchemaPart& each) { return allows(each, schema, {}); }) ||
                   report.refuse("the property was removed, and patternProperties allows less than it did");
        if (isClosedByPatterns(r) && *r.rest.json != false && *schema.json != false)
            return report.refuse("the property was removed, and no pattern in patternProperties matches its name");
        return allows(r.rest, schema, {}) ||
               report.refuse("the property was removed, and additional properties are not allowed");
    }

    /// Draft 2019-09 split "dependencies" into dependentRequired and dependentSchemas.
    bool keepsDependencies(const SchemaPart& r, const SchemaPart& w, const Report& report) {
        bool all = true;
        for (const char* name : {"dependencies", "dependentRequired", "dependentSchemas"}) {
            if (!r[name].is_object())
                continue;
            for (const auto& entry : r[name].items()) {
                const Json& now = entry.value();
                const Json& modern = keyword(w[now.is_array() ? "dependentRequired" : "dependentSchemas"], entry.key());
                const Json& before = modern.is_null() ? keyword(w["dependencies"], entry.key()) : modern;
                const auto wasRequired = [&before](const Json& each) {
                    return std::find(before.begin(), before.end(), each) != before.end();
                };
                const bool kept = !before.is_null() && now.is_array() == before.is_array() &&
                                  (now.is_array() ? std::all_of(now.begin(), now.end(), wasRequired)
                                                  : allows(r.child(now), w.child(before), {}));
                if (!kept)
                    all = report.atProperty(entry.key()).refuse(fmt::format("{} demands more than before", name));
            }
        }
        return all;
    }

    bool allowsItems(const SchemaPart& r, const SchemaPart& w, const Report& report) {
        bool all = keepsLimits(r, w, "minItems", "maxItems", report);
        all = keepsLimits(r, w, "minContains", "maxContains", report) && all;
        if (r["uniqueItems"] == true && w["uniqueItems"] != true)
            all = report.refuse("items must now be unique");
        const ArrayShape now(r), before(w);
        for (std::size_t i = 0; i < std::max(now.prefix.size(), before.prefix.size()); ++i)
            all = allows(now.at(i), before.at(i), report.at(fmt::format("[{}]", i))) && all;
        // Confluent's registry compares additionalItems even where it has no effect.
        if (!r["additionalItems"].is_null() && !r["items"].is_array() && !w["items"].is_array())
            all = allows(r.child(r["additionalItems"]), w.child(w["additionalItems"]), report.at("[]")) && all;
        return allows(now.rest, before.rest, report.at("[]")) && all;
    }

    struct Verdict {
        bool fits = true;
        bool explained = false; ///< its reasons were reported
    };
    const bool m_isLenient;
    std::map<std::tuple<const Json*, Kind, const Json*, Kind, std::string>, Verdict> m_known;
    int m_depth = 0;
};

} // namespace

std::vector<std::string> compareJsonSchemas(const JsonDocuments& reader, const JsonDocuments& writer,
                                            JsonPolicy policy) {
    std::vector<std::string> reasons;
    const bool fits = JsonComparison(policy).allows({&reader, &reader.root, &reader.root},
                                                    {&writer, &writer.root, &writer.root}, {&reasons});
    if (fits)
        return {};
    if (reasons.empty())
        reasons.emplace_back("it allows less than before");
    return reasons;
}

} // namespace app::registry
