// `metrics export` prints the files of resources/prometheus.

#include "models/operations/operation.h"
#include "models/prometheus/text.h"

#include <QFile>

// The macro works only outside namespaces.
static void initPrometheusFiles() {
    Q_INIT_RESOURCE(samsa_prometheus);
}

namespace models::prometheus {

using namespace Qt::StringLiterals;

namespace {

Result<operations::Answer> exportFile(const operations::Arguments& arguments, const operations::Context&) {
    initPrometheusFiles();
    QFile file(u":/prometheus/"_s + arguments.text(u"file"_s));
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::Internal, file.fileName(), file.errorString());
    const PlainTable text{{{u"text"_s, {}}}, {{u"text"_s, {{QString::fromUtf8(file.readAll())}}}}};
    return operations::Answer{{{.id = u"export"_s, .title = Text::tr("File"), .table = text, .isRecord = true}}};
}

} // namespace

void declareExportFile(operations::Registry& registry) {
    registry.add({.id = u"metrics export"_s,
                  .title = Text::tr("Print alert rules for Prometheus, a Grafana dashboard or JMX exporter rules"),
                  .description = Text::tr("The alert rules and the dashboard use the metrics of samsa watch --metrics. "
                                          "The JMX exporter's rules publish what Samsa's charts read of a broker."),
                  .parameters = {{.name = u"file"_s,
                                  .help = Text::tr("What to print."),
                                  .positional = true,
                                  .required = true,
                                  .choices = {u"rules"_s, u"dashboard"_s, u"jmx-exporter"_s}}},
                  .needs = {},
                  .examples = {{u"rules"_s}, {u"dashboard"_s}},
                  .query = exportFile});
}

} // namespace models::prometheus
