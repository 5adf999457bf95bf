#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/queries.h"
#include "models/maintenance/quotas.h"
#include "models/maintenance/text.h"
#include "models/wire/maintenance_client.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

/// "producer_byte_rate" becomes "producerByteRate".
QString camelCase(QString name) {
    for (auto at = name.indexOf(u'_'); at >= 0; at = name.indexOf(u'_'))
        name.replace(at, 2, name.mid(at + 1, 1).toUpper());
    return name;
}

Result<Answer> checkQuota(const Arguments& arguments, Context& context) {
    auto* cluster = TRY(maintenanceOf(context));
    const QuotaSubject subject{quotaUser(arguments.text(kQuotaUser)), arguments.text(kQuotaClient),
                               arguments.text(kQuotaAddress)};
    return Answer{{{u"limits"_s, Text::tr("Effective quotas"), effectiveQuotaTable(TRY(cluster->quotas()), subject)}}};
}

} // namespace

Result<Answer> listQuotas(const Arguments& /*arguments*/, Context& context) {
    auto* cluster = TRY(maintenanceOf(context));
    const auto quotas = TRY(cluster->quotas());
    Section section{.id = u"quotas"_s,
                    .title = Text::tr("Quotas"),
                    .table = quotaTable(quotas),
                    .emptyText = Text::tr("No quotas are set.")};
    for (auto& column : section.table.columns)
        column.id = camelCase(column.id);
    return Answer{.sections = {section}, .detail = quotas};
}

void declareListQuotas(Registry& registry) {
    registry.add({.id = u"quota list"_s,
                  .title = Text::tr("List the client quotas"),
                  .examples = {QStringList()},
                  .query = listQuotas});
    registry.add({.id = u"quota check"_s,
                  .title = Text::tr("Show which limits apply to a client, and why"),
                  .parameters = {{.name = kQuotaUser, .help = Text::tr("The client's user. The default is ANONYMOUS.")},
                                 {.name = kQuotaClient, .help = Text::tr("The client's ID.")},
                                 {.name = kQuotaAddress, .help = Text::tr("The client's IP address.")}},
                  .examples = {{u"--user"_s, u"alice"_s}},
                  .query = checkQuota});
}

} // namespace models::maintenance
