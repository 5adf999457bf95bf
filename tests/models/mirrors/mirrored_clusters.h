#pragma once
// The local clusters east and west, as MirrorMaker leaves them after copying the topic orders:
// - partition 0 has 500 messages, whose offsets are 8 lower on west; partition 1 has 20;
// - the group billing is at 450 and 5 on east, and has a checkpoint only for partition 0;
// - east's topic refunds has not been copied.

#include "models/groups/reset_offsets.h"
#include "models/topics/create_topic.h"
#include "models/workbench/all_operations.h"
#include "models/workbench/workbench.h"
#include "tests/models/mirrors/mirror_writer.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"

#include <QTest>

namespace tests {

class MirroredClusters {
public:
    MirroredClusters() {
        using namespace Qt::StringLiterals;
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        east = start(u"east"_s);
        west = start(u"west"_s);
        onEast = std::make_unique<MirrorWriter>(east->info().config);
        onWest = std::make_unique<MirrorWriter>(west->info().config);
        createTopic(*east, u"orders"_s, 2);
        createTopic(*east, u"refunds"_s);
        createTopic(*west, u"east.orders"_s, 2);
        onEast->messages(u"orders"_s, 0, 508);
        onEast->messages(u"orders"_s, 1, 20);
        onEast->heartbeat(u"heartbeats"_s, u"west"_s, u"east"_s);
        commit(*east, u"billing"_s, u"orders"_s, 0, 450);
        commit(*east, u"billing"_s, u"orders"_s, 1, 5);
        onWest->messages(u"east.orders"_s, 0, 500);
        onWest->messages(u"east.orders"_s, 1, 20);
        for (qint64 offset = 0; offset < 500; offset += 101)
            onWest->offsetSync(u"mm2-offset-syncs.east.internal"_s, u"orders"_s, 0, offset + 8, offset);
        checkpoint(u"billing"_s);
        onWest->heartbeat(u"east.heartbeats"_s, u"west"_s, u"east"_s);
    }

    /// Gives a group the checkpoint that billing has.
    void checkpoint(const QString& group) const {
        onWest->checkpoint(QStringLiteral("east.checkpoints.internal"), group, QStringLiteral("east.orders"), 0, 450,
                           405);
    }

    static models::Result<models::changes::Applied> apply(models::workbench::Cluster& cluster,
                                                          const models::operations::Change& change) {
        const auto pipeline = TRY(cluster.pipeline());
        return pipeline.apply(TRY(pipeline.plan(change)));
    }
    static void must(models::workbench::Cluster& cluster, const models::operations::Change& change) {
        if (const auto done = apply(cluster, change); !done)
            qFatal("%s", qPrintable(done.error().toString()));
    }
    static void createTopic(models::workbench::Cluster& cluster, const QString& name, int partitions = 1) {
        must(cluster, models::topics::CreateTopic{{name, partitions, 1, {}}});
    }
    static void commit(models::workbench::Cluster& cluster, const QString& group, const QString& topic, int partition,
                       qint64 offset) {
        using models::groups::ResetOffsets;
        must(cluster, ResetOffsets{.group = group,
                                   .to = ResetOffsets::To::Given,
                                   .targets = {{{topic, partition}, offset, -1, {}, std::nullopt}}});
    }

    ClusterHome home;
    models::workbench::Workbench bench{
        models::workbench::Workbench::Options{.via = QStringLiteral("test"), .interactive = false}};
    std::shared_ptr<models::workbench::Cluster> east, west;
    std::unique_ptr<MirrorWriter> onEast, onWest;

private:
    std::shared_ptr<models::workbench::Cluster> start(const QString& name) {
        const auto started = samsa(QStringLiteral("cluster up %1 --brokers 1 --registry --port %2 --set "
                                                  "offsets.topic.num.partitions=1")
                                       .arg(name)
                                       .arg(ClusterHome::freePorts())
                                       .split(u' '));
        if (started.code != 0)
            qFatal("%s", started.err.constData());
        return bench.open({name}).value();
    }
};

} // namespace tests
