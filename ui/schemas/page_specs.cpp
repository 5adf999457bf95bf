#include "ui/schemas/page_specs.h"

#include "ui/schemas/schemas_page.h"

namespace ui::schemas {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto hasRegistry = [&services](const QString& cluster) {
        const auto* session = services.session(cluster);
        return session != nullptr && !session->config().client.properties.value(u"schema.registry.url"_s).isEmpty();
    };
    return {{.kind = u"schemas"_s,
             .title = SchemasPage::tr("Schemas"),
             .make = shell::clusterPage<SchemasPage>(services),
             .commands = {{u"schemas.new"_s, SchemasPage::tr("New subject…")},
                          {u"schemas.levelOfAll"_s, SchemasPage::tr("Default compatibility…")},
                          {u"schemas.add"_s, SchemasPage::tr("New version…"), true}},
             .section = shell::Section::Services,
             .icon = u"schemas"_s,
             .isListed = hasRegistry,
             .keywords = u"registry register subject avro protobuf compatibility"_s}};
}

} // namespace ui::schemas
