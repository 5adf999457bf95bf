#include "ui/deadletters/page_specs.h"

#include "models/base/format.h"
#include "models/deadletters/dead_letter_topics.h"
#include "models/deadletters/waiting_counts.h"
#include "ui/deadletters/dead_letters_page.h"

namespace ui::deadletters {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        return new DeadLettersPage(context, session,
                                   {&services.jobs, services.changes(session->key()), &services.selections,
                                    services.database, services.masks(session->key())},
                                   parent);
    };
    const auto count = [&services](const QString& cluster, const QString& name) -> shell::PageCount {
        const auto* session = services.session(cluster);
        if (session == nullptr || !session->topics())
            return {};
        const auto letters = models::deadletters::deadLetterCount(*session->topics(), name,
                                                                  models::deadletters::WaitingCounts::of(session));
        if (letters.value <= 0)
            return {};
        return {models::format::count(letters.value), models::explanation(letters.certainty)};
    };
    const auto suits = [&services](const QString& cluster, const QString& name) {
        const auto* session = services.session(cluster);
        return models::deadletters::isNamedForFailures(name) ||
               (session != nullptr && session->topics() &&
                !models::deadletters::failureTopicsOf(*session->topics(), name).isEmpty());
    };
    return {{.kind = u"deadletters"_s,
             .title = {},
             .make = shell::clusterPage(services, make),
             .about = shell::kAboutTopic,
             .requiresName = true,
             .icon = u"message"_s,
             .subTab = {u"topic"_s, DeadLettersPage::tr("Dead letters"), 2, count, suits},
             .keywords = u"dlq dlt failed retry poison"_s}};
}

} // namespace ui::deadletters
