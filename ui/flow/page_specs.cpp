#include "ui/flow/page_specs.h"

#include "ui/flow/flow_page.h"

namespace ui::flow {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services, const MakeConnectorDetails& makeDetails) {
    const auto factory = [&services, &makeDetails](FlowPage::Mode mode) {
        return shell::clusterPage(
            services, [&services, makeDetails, mode](shell::PageContext& context, auto* session, QWidget* parent) {
                const auto details = [&context, makeDetails, cluster = session->key()](QWidget* owner) {
                    return makeDetails(context, cluster, owner);
                };
                return new FlowPage(mode, context, session, services.changes(session->key()), details, parent);
            });
    };
    return {{.kind = FlowPage::kindOf(FlowPage::Mode::Map),
             .title = {},
             .make = factory(FlowPage::Mode::Map),
             .commands = {{u"flow.export"_s, FlowPage::tr("Export picture")}},
             .icon = u"flow"_s,
             .subTab = {u"overview"_s, FlowPage::tr("Flow"), 2},
             .keywords = u"map lineage topology pipeline"_s},
            {.kind = FlowPage::kindOf(FlowPage::Mode::List),
             .title = {},
             .make = factory(FlowPage::Mode::List),
             .icon = u"flow"_s,
             .subTab = {u"overview"_s, FlowPage::tr("Flow as a list"), 2}}};
}

} // namespace ui::flow
