// `group export`: a group's offsets, as the file that `group reset --from-file` reads.
#include "models/changes/cluster_reads.h"
#include "models/groups/offset_plans.h"
#include "models/groups/offsets_file.h"
#include "models/groups/text.h"
#include "models/operations/operation.h"

namespace models::groups {

using namespace Qt::StringLiterals;

namespace {

Result<operations::Answer> exportOffsets(const operations::Arguments& arguments, operations::Context& context) {
    const QStringList topics = arguments.texts(u"topic"_s);
    const auto offsets = TRY(selectedOffsets(TRY(currentOffsets(context, arguments.text(u"group"_s))), topics));
    operations::Section section{u"offsets"_s,
                                Text::tr("Offsets"),
                                {{{u"text"_s, Text::tr("Text")}}, {{u"offsets"_s, {{offsetsFileText(offsets)}}}}}};
    section.isRecord = true;
    QStringList notes;
    if (topics.isEmpty())
        section.certainty = changes::topicVisibility(context);
    if (!section.certainty.isExact())
        notes.append(Text::tr("The group may have offsets in other topics, because %1.").arg(section.certainty.reason));
    return operations::Answer{{section}, notes};
}

} // namespace

void declareExportOffsets(operations::Registry& registry) {
    using Names = operations::Parameter::Names;
    registry.add({
        .id = u"group export"_s,
        .title = Text::tr("Print a group's offsets as CSV"),
        .description = Text::tr("Each line has a topic, a partition and an offset. Both samsa group reset and "
                                "kafka-consumer-groups.sh read such a file with --from-file."),
        .parameters = {{.name = u"group"_s,
                        .help = Text::tr("The group."),
                        .positional = true,
                        .required = true,
                        .completion = Names::Groups},
                       {.name = u"topic"_s,
                        .help = Text::tr("A topic, or some of its partitions: orders:0,2."),
                        .repeated = true,
                        .completion = Names::Topics}},
        .examples = {{u"billing"_s}, {u"billing"_s, u"--topic"_s, u"orders"_s}},
        .query = exportOffsets,
    });
}

} // namespace models::groups
