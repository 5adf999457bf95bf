#include "ui/sql/page_specs.h"

#include "ui/sql/sql_page.h"
#include "ui/sql/trace_page.h"

namespace ui::sql {

using namespace Qt::StringLiterals;

namespace {

template <class T>
shell::PageSpec::Factory questionPage(models::workbench::Services& services) {
    return shell::clusterPage(services, [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        return new T(context, session, services.changes(session->key()), services.masks(session->key()), parent);
    });
}

} // namespace

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    return {{.kind = u"sql"_s,
             .title = SqlPage::tr("Query"),
             .make = questionPage<SqlPage>(services),
             .section = shell::Section::Data,
             .icon = u"columns"_s,
             .subTab = {u"query"_s, SqlPage::tr("SQL"), 0}},
            {.kind = u"trace"_s,
             .title = {},
             .make = questionPage<TracePage>(services),
             .icon = u"search"_s,
             .subTab = {u"query"_s, TracePage::tr("Trace"), 1}}};
}

} // namespace ui::sql
