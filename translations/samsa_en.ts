<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en">
<context>
  <name>Access</name>
  <message numerus="yes"><source> Deny takes precedence over %n ACL(s) that would allow it.</source>
    <translation><numerusform> Deny takes precedence over %n ACL that would allow it.</numerusform><numerusform> Deny takes precedence over %n ACLs that would allow it.</numerusform></translation></message>
  <message numerus="yes"><source> and %n more</source>
    <translation><numerusform> and %n more</numerusform><numerusform> and %n more</numerusform></translation></message>
  <message numerus="yes"><source>%1 and %n more</source>
    <translation><numerusform>%1 and %n more</numerusform><numerusform>%1 and %n more</numerusform></translation></message>
  <message numerus="yes"><source>%n ACL(s) added</source>
    <translation><numerusform>%n ACL added</numerusform><numerusform>%n ACLs added</numerusform></translation></message>
  <message numerus="yes"><source>%n ACL(s) deleted</source>
    <translation><numerusform>%n ACL deleted</numerusform><numerusform>%n ACLs deleted</numerusform></translation></message>
  <message numerus="yes"><source>%n ACL(s) not deleted</source>
    <translation><numerusform>%n ACL not deleted</numerusform><numerusform>%n ACLs not deleted</numerusform></translation></message>
  <message numerus="yes"><source>%n principal(s)</source>
    <translation><numerusform>%n principal</numerusform><numerusform>%n principals</numerusform></translation></message>
  <message numerus="yes"><source>%n resource(s)</source>
    <translation><numerusform>%n resource</numerusform><numerusform>%n resources</numerusform></translation></message>
  <message numerus="yes"><source>Delete %n user(s)</source>
    <translation><numerusform>Delete %n user</numerusform><numerusform>Delete %n users</numerusform></translation></message>
  <message numerus="yes"><source>Not checked for %n principal(s): too many names match.</source>
    <translation><numerusform>Not checked for %n principal: too many names match.</numerusform><numerusform>Not checked for %n principals: too many names match.</numerusform></translation></message>
  <message numerus="yes"><source>The other names fall into %n more case(s).</source>
    <translation><numerusform>The other names fall into %n more case.</numerusform><numerusform>The other names fall into %n more cases.</numerusform></translation></message>
  <message numerus="yes"><source>This can stop %n running group(s): %1.</source>
    <translation><numerusform>This can stop %n running group: %1.</numerusform><numerusform>This can stop %n running groups: %1.</numerusform></translation></message>
  <message numerus="yes"><source>and %n more such change(s)</source>
    <translation><numerusform>and %n more such change</numerusform><numerusform>and %n more such changes</numerusform></translation></message>
</context>
<context>
  <name>Activity</name>
  <message numerus="yes"><source>%1 message(s)</source>
    <translation><numerusform>%1 message</numerusform><numerusform>%1 messages</numerusform></translation></message>
  <message numerus="yes"><source>%1 of %Ln group(s)</source>
    <translation><numerusform>%1 of %Ln group</numerusform><numerusform>%1 of %Ln groups</numerusform></translation></message>
  <message numerus="yes"><source>%1 of %Ln known group(s)</source>
    <translation><numerusform>%1 of %Ln known group</numerusform><numerusform>%1 of %Ln known groups</numerusform></translation></message>
  <message numerus="yes"><source>%Ln member(s) joined</source>
    <translation><numerusform>%Ln member joined</numerusform><numerusform>%Ln members joined</numerusform></translation></message>
  <message numerus="yes"><source>%Ln member(s) joined and left again.</source>
    <translation><numerusform>%Ln member joined and left again.</numerusform><numerusform>%Ln members joined and left again.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln member(s) left</source>
    <translation><numerusform>%Ln member left</numerusform><numerusform>%Ln members left</numerusform></translation></message>
  <message numerus="yes"><source>About %1 known message(s)</source>
    <translation><numerusform>About %1 known message</numerusform><numerusform>About %1 known messages</numerusform></translation></message>
  <message numerus="yes"><source>About %1 message(s)</source>
    <translation><numerusform>About %1 message</numerusform><numerusform>About %1 messages</numerusform></translation></message>
  <message numerus="yes"><source>About %Ln message(s) expired unread</source>
    <translation><numerusform>About %Ln message expired unread</numerusform><numerusform>About %Ln messages expired unread</numerusform></translation></message>
  <message numerus="yes"><source>About %Ln message(s) expired unread, and perhaps more</source>
    <translation><numerusform>About %Ln message expired unread, and perhaps more</numerusform><numerusform>About %Ln messages expired unread, and perhaps more</numerusform></translation></message>
  <message numerus="yes"><source>At least %1 message(s)</source>
    <translation><numerusform>At least %1 message</numerusform><numerusform>At least %1 messages</numerusform></translation></message>
  <message numerus="yes"><source>At least %Ln member(s) joined and left again.</source>
    <translation><numerusform>At least %Ln member joined and left again.</numerusform><numerusform>At least %Ln members joined and left again.</numerusform></translation></message>
  <message numerus="yes"><source>Stuck in %Ln partition(s) since %1</source>
    <translation><numerusform>Stuck in %Ln partition since %1</numerusform><numerusform>Stuck in %Ln partitions since %1</numerusform></translation></message>
  <message numerus="yes"><source>The group was moved past %Ln message(s) in %1.</source>
    <translation><numerusform>The group was moved past %Ln message in %1.</numerusform><numerusform>The group was moved past %Ln messages in %1.</numerusform></translation></message>
  <message numerus="yes"><source>The group went back by %Ln message(s) in %1.</source>
    <translation><numerusform>The group went back by %Ln message in %1.</numerusform><numerusform>The group went back by %Ln messages in %1.</numerusform></translation></message>
</context>
<context>
  <name>Alerts</name>
  <message numerus="yes"><source>%1 The rule covers %Ln more problem(s).</source>
    <translation><numerusform>%1 The rule covers %Ln more problem.</numerusform><numerusform>%1 The rule covers %Ln more problems.</numerusform></translation></message>
  <message numerus="yes"><source>%1 broker(s)</source>
    <translation><numerusform>%1 broker</numerusform><numerusform>%1 brokers</numerusform></translation></message>
  <message numerus="yes"><source>%1 day(s)</source>
    <translation><numerusform>%1 day</numerusform><numerusform>%1 days</numerusform></translation></message>
  <message numerus="yes"><source>%1 hour(s)</source>
    <translation><numerusform>%1 hour</numerusform><numerusform>%1 hours</numerusform></translation></message>
  <message numerus="yes"><source>%1 message(s)</source>
    <translation><numerusform>%1 message</numerusform><numerusform>%1 messages</numerusform></translation></message>
  <message numerus="yes"><source>%1 partition(s)</source>
    <translation><numerusform>%1 partition</numerusform><numerusform>%1 partitions</numerusform></translation></message>
  <message numerus="yes"><source>%1 task(s)</source>
    <translation><numerusform>%1 task</numerusform><numerusform>%1 tasks</numerusform></translation></message>
  <message numerus="yes"><source>%n alert rule(s) will change.</source>
    <translation><numerusform>%n alert rule will change.</numerusform><numerusform>%n alert rules will change.</numerusform></translation></message>
  <message numerus="yes"><source>%n alert rule(s) will notify you again.</source>
    <translation><numerusform>%n alert rule will notify you again.</numerusform><numerusform>%n alert rules will notify you again.</numerusform></translation></message>
  <message numerus="yes"><source>%n rule(s)</source>
    <translation><numerusform>%n rule</numerusform><numerusform>%n rules</numerusform></translation></message>
  <message numerus="yes"><source>The problems of %n alert rule(s) will be muted.</source>
    <translation><numerusform>The problems of %n alert rule will be muted.</numerusform><numerusform>The problems of %n alert rules will be muted.</numerusform></translation></message>
  <message numerus="yes"><source>it has %n muted rule(s)</source>
    <translation><numerusform>it has %n muted rule</numerusform><numerusform>it has %n muted rules</numerusform></translation></message>
  <message numerus="yes"><source>it has %n rule(s)</source>
    <translation><numerusform>it has %n rule</numerusform><numerusform>it has %n rules</numerusform></translation></message>
</context>
<context>
  <name>AllClustersText</name>
  <message numerus="yes"><source>You have muted %n problem(s).</source>
    <translation><numerusform>You have muted %n problem.</numerusform><numerusform>You have muted %n problems.</numerusform></translation></message>
</context>
<context>
  <name>Applications</name>
  <message numerus="yes"><source>%Ln producer(s)</source>
    <translation><numerusform>%Ln producer</numerusform><numerusform>%Ln producers</numerusform></translation></message>
  <message numerus="yes"><source>%Ln recent message(s) in another format will fail to decode.</source>
    <translation><numerusform>%Ln recent message in another format will fail to decode.</numerusform><numerusform>%Ln recent messages in another format will fail to decode.</numerusform></translation></message>
  <message numerus="yes"><source>%n internal topic(s) deleted</source>
    <translation><numerusform>%n internal topic deleted</numerusform><numerusform>%n internal topics deleted</numerusform></translation></message>
  <message numerus="yes"><source>Deletes %n internal topic(s), and with them the application's state.</source>
    <translation><numerusform>Deletes %n internal topic, and with it the application's state.</numerusform><numerusform>Deletes %n internal topics, and with them the application's state.</numerusform></translation></message>
  <message numerus="yes"><source>The fields come from the newest %Ln message(s). Older ones may have others.</source>
    <translation><numerusform>The fields come from the newest %Ln message. Older ones may have others.</numerusform><numerusform>The fields come from the newest %Ln messages. Older ones may have others.</numerusform></translation></message>
  <message numerus="yes"><source>its group has %n member(s): stop all instances, and wait until their sessions expire</source>
    <translation><numerusform>its group has %n member: stop all instances, and wait until their sessions expire</numerusform><numerusform>its group has %n members: stop all instances, and wait until their sessions expire</numerusform></translation></message>
</context>
<context>
  <name>Backups</name>
  <message numerus="yes"><source>%1 gets %n replica(s) instead of %2, because no more brokers are up.</source>
    <translation><numerusform>%1 gets %n replica instead of %2, because no more brokers are up.</numerusform><numerusform>%1 gets %n replicas instead of %2, because no more brokers are up.</numerusform></translation></message>
  <message numerus="yes"><source>%1 keeps its %n replica(s). The saved topic had %2.</source>
    <translation><numerusform>%1 keeps its %n replica. The saved topic had %2.</numerusform><numerusform>%1 keeps its %n replicas. The saved topic had %2.</numerusform></translation></message>
  <message numerus="yes"><source>%1 message(s)</source>
    <translation><numerusform>%1 message</numerusform><numerusform>%1 messages</numerusform></translation></message>
  <message numerus="yes"><source>%n damaged file(s)</source>
    <translation><numerusform>%n damaged file</numerusform><numerusform>%n damaged files</numerusform></translation></message>
  <message numerus="yes"><source>%n more version(s)</source>
    <translation><numerusform>%n more version</numerusform><numerusform>%n more versions</numerusform></translation></message>
  <message numerus="yes"><source>%n point(s) will be permanently removed from the backup.</source>
    <translation><numerusform>%n point will be permanently removed from the backup.</numerusform><numerusform>%n points will be permanently removed from the backup.</numerusform></translation></message>
  <message numerus="yes"><source>%n topic(s) will be saved to %1.</source>
    <translation><numerusform>%n topic will be saved to %1.</numerusform><numerusform>%n topics will be saved to %1.</numerusform></translation></message>
  <message numerus="yes"><source>Back up %n topic(s)</source>
    <translation><numerusform>Back up %n topic</numerusform><numerusform>Back up %n topics</numerusform></translation></message>
  <message numerus="yes"><source>For %n day(s), undo brings back the messages, the settings and the positions of groups.</source>
    <translation><numerusform>For %n day, undo brings back the messages, the settings and the positions of groups.</numerusform><numerusform>For %n days, undo brings back the messages, the settings and the positions of groups.</numerusform></translation></message>
  <message numerus="yes"><source>Frees %1, and keeps %n point(s).</source>
    <translation><numerusform>Frees %1, and keeps %n point.</numerusform><numerusform>Frees %1, and keeps %n points.</numerusform></translation></message>
  <message numerus="yes"><source>Remove %n point(s)</source>
    <translation><numerusform>Remove %n point</numerusform><numerusform>Remove %n points</numerusform></translation></message>
  <message numerus="yes"><source>Removes %1, and keeps %n point(s).</source>
    <translation><numerusform>Removes %1, and keeps %n point.</numerusform><numerusform>Removes %1, and keeps %n points.</numerusform></translation></message>
  <message numerus="yes"><source>Restore %n topic(s)</source>
    <translation><numerusform>Restore %n topic</numerusform><numerusform>Restore %n topics</numerusform></translation></message>
  <message numerus="yes"><source>The bucket deletes files after %n day(s), so this point may be lost from %1 on.</source>
    <translation><numerusform>The bucket deletes files after %n day, so this point may be lost from %1 on.</numerusform><numerusform>The bucket deletes files after %n days, so this point may be lost from %1 on.</numerusform></translation></message>
  <message numerus="yes"><source>You can undo this for %n day(s).</source>
    <translation><numerusform>You can undo this for %n day.</numerusform><numerusform>You can undo this for %n days.</numerusform></translation></message>
</context>
<context>
  <name>BackupsPage</name>
  <message numerus="yes"><source>%Ln point(s) in time</source>
    <translation><numerusform>%Ln point in time</numerusform><numerusform>%Ln points in time</numerusform></translation></message>
  <message numerus="yes"><source>This point has %Ln more gap(s). Select a topic to read about its own.</source>
    <translation><numerusform>This point has %Ln more gap. Select a topic to read about its own.</numerusform><numerusform>This point has %Ln more gaps. Select a topic to read about its own.</numerusform></translation></message>
</context>
<context>
  <name>CardText</name>
  <message numerus="yes"><source>%Ln message(s) arrived in %1.</source>
    <translation><numerusform>%Ln message arrived in %1.</numerusform><numerusform>%Ln messages arrived in %1.</numerusform></translation></message>
</context>
<context>
  <name>Changes</name>
  <message numerus="yes"><source> and %n more</source>
    <translation><numerusform> and %n more</numerusform><numerusform> and %n more</numerusform></translation></message>
  <message numerus="yes"><source>%n change(s) will be applied, and data will be lost.</source>
    <translation><numerusform>%n change will be applied, and data will be lost.</numerusform><numerusform>%n changes will be applied, and data will be lost.</numerusform></translation></message>
  <message numerus="yes"><source>%n change(s) will be applied.</source>
    <translation><numerusform>%n change will be applied.</numerusform><numerusform>%n changes will be applied.</numerusform></translation></message>
  <message numerus="yes"><source>%n more</source>
    <translation><numerusform>%n more</numerusform><numerusform>%n more</numerusform></translation></message>
  <message numerus="yes"><source>%n partition(s)</source>
    <translation><numerusform>%n partition</numerusform><numerusform>%n partitions</numerusform></translation></message>
  <message numerus="yes"><source>%n replica(s)</source>
    <translation><numerusform>%n replica</numerusform><numerusform>%n replicas</numerusform></translation></message>
  <message numerus="yes"><source>Applied %n change(s) to %1</source>
    <translation><numerusform>Applied %n change to %1</numerusform><numerusform>Applied %n changes to %1</numerusform></translation></message>
  <message numerus="yes"><source>Apply %n change(s)</source>
    <translation><numerusform>Apply %n change</numerusform><numerusform>Apply %n changes</numerusform></translation></message>
  <message numerus="yes"><source>this login cannot see %Ln topic(s)</source>
    <translation><numerusform>this login cannot see %Ln topic</numerusform><numerusform>this login cannot see %Ln topics</numerusform></translation></message>
</context>
<context>
  <name>Charts</name>
  <message numerus="yes"><source>%1 request(s) and %2</source>
    <translation><numerusform>%1 request and %2</numerusform><numerusform>%1 requests and %2</numerusform></translation></message>
</context>
<context>
  <name>ClusterFacts</name>
  <message numerus="yes"><source>%1, %n broker(s)</source>
    <translation><numerusform>%1, %n broker</numerusform><numerusform>%1, %n brokers</numerusform></translation></message>
  <message numerus="yes"><source>%Ln finding(s)</source>
    <translation><numerusform>%Ln finding</numerusform><numerusform>%Ln findings</numerusform></translation></message>
  <message numerus="yes"><source>No problem is known, but Samsa could not check %n cluster(s).</source>
    <translation><numerusform>No problem is known, but Samsa could not check %n cluster.</numerusform><numerusform>No problem is known, but Samsa could not check %n clusters.</numerusform></translation></message>
</context>
<context>
  <name>ClusterNotice</name>
  <message numerus="yes"><source>no quorum: start %n more broker(s)</source>
    <translation><numerusform>no quorum: start %n more broker</numerusform><numerusform>no quorum: start %n more brokers</numerusform></translation></message>
</context>
<context>
  <name>ClusterStatus</name>
  <message numerus="yes"><source>%n broker(s)</source>
    <translation><numerusform>%n broker</numerusform><numerusform>%n brokers</numerusform></translation></message>
</context>
<context>
  <name>ClusterView</name>
  <message numerus="yes"><source>this login cannot see %Ln topic(s)</source>
    <translation><numerusform>this login cannot see %Ln topic</numerusform><numerusform>this login cannot see %Ln topics</numerusform></translation></message>
</context>
<context>
  <name>CompareTopics</name>
  <message numerus="yes"><source>%Ln latest value(s)</source>
    <translation><numerusform>%Ln latest value</numerusform><numerusform>%Ln latest values</numerusform></translation></message>
  <message numerus="yes"><source>%Ln message(s)</source>
    <translation><numerusform>%Ln message</numerusform><numerusform>%Ln messages</numerusform></translation></message>
  <message numerus="yes"><source>%Ln message(s) of %1 have other keys, and were not compared.</source>
    <translation><numerusform>%Ln message of %1 has another key, and was not compared.</numerusform><numerusform>%Ln messages of %1 have other keys, and were not compared.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln message(s) of %1 were compared with substitutes for %2.</source>
    <translation><numerusform>%Ln message of %1 was compared with substitutes for %2.</numerusform><numerusform>%Ln messages of %1 were compared with substitutes for %2.</numerusform></translation></message>
  <message numerus="yes"><source>(%Ln more)</source>
    <translation><numerusform>(%Ln more)</numerusform><numerusform>(%Ln more)</numerusform></translation></message>
</context>
<context>
  <name>Comparison</name>
  <message numerus="yes"><source>%1 … %n line(s)</source>
    <translation><numerusform>%1 … %n line</numerusform><numerusform>%1 … %n lines</numerusform></translation></message>
  <message numerus="yes"><source>%n field(s) changed.</source>
    <translation><numerusform>%n field changed.</numerusform><numerusform>%n fields changed.</numerusform></translation></message>
  <message numerus="yes"><source>%n field(s) differ</source>
    <translation><numerusform>%n field differs</numerusform><numerusform>%n fields differ</numerusform></translation></message>
  <message numerus="yes"><source>%n left only</source>
    <translation><numerusform>%n left only</numerusform><numerusform>%n left only</numerusform></translation></message>
  <message numerus="yes"><source>%n right only</source>
    <translation><numerusform>%n right only</numerusform><numerusform>%n right only</numerusform></translation></message>
  <message numerus="yes"><source>%n the same</source>
    <translation><numerusform>%n the same</numerusform><numerusform>%n the same</numerusform></translation></message>
</context>
<context>
  <name>Connect</name>
  <message numerus="yes"><source>%1, %2 of %n task(s) running</source>
    <translation><numerusform>%1, %2 of %n task running</numerusform><numerusform>%1, %2 of %n tasks running</numerusform></translation></message>
  <message numerus="yes"><source>%Ln earlier message(s), from offset %1 on, would be skipped too.</source>
    <translation><numerusform>%Ln earlier message, from offset %1 on, would be skipped too.</numerusform><numerusform>%Ln earlier messages, from offset %1 on, would be skipped too.</numerusform></translation></message>
  <message numerus="yes"><source>%n connector(s) will be deleted.</source>
    <translation><numerusform>%n connector will be deleted.</numerusform><numerusform>%n connectors will be deleted.</numerusform></translation></message>
  <message numerus="yes"><source>%n connector(s) will be paused.</source>
    <translation><numerusform>%n connector will be paused.</numerusform><numerusform>%n connectors will be paused.</numerusform></translation></message>
  <message numerus="yes"><source>%n connector(s) will be resumed.</source>
    <translation><numerusform>%n connector will be resumed.</numerusform><numerusform>%n connectors will be resumed.</numerusform></translation></message>
  <message numerus="yes"><source>%n connector(s) will stop, and move no data until resumed.</source>
    <translation><numerusform>%n connector will stop, and move no data until resumed.</numerusform><numerusform>%n connectors will stop, and move no data until resumed.</numerusform></translation></message>
  <message numerus="yes"><source>%n more error(s)</source>
    <translation><numerusform>%n more error</numerusform><numerusform>%n more errors</numerusform></translation></message>
  <message numerus="yes"><source>%n more partition(s) change as well.</source>
    <translation><numerusform>%n more partition changes as well.</numerusform><numerusform>%n more partitions change as well.</numerusform></translation></message>
  <message numerus="yes"><source>%n more partition(s) have such a message.</source>
    <translation><numerusform>%n more partition has such a message.</numerusform><numerusform>%n more partitions have such a message.</numerusform></translation></message>
  <message numerus="yes"><source>%n setting(s) of %1 will change.</source>
    <translation><numerusform>%n setting of %1 will change.</numerusform><numerusform>%n settings of %1 will change.</numerusform></translation></message>
  <message numerus="yes"><source>All %Ln examined message(s) have this fault, so skipping will not help. Check %1 and its settings.</source>
    <translation><numerusform>The %Ln examined message has this fault, so skipping will not help. Check %1 and its settings.</numerusform><numerusform>All %Ln examined messages have this fault, so skipping will not help. Check %1 and its settings.</numerusform></translation></message>
  <message numerus="yes"><source>Delete %n connector(s)</source>
    <translation><numerusform>Delete %n connector</numerusform><numerusform>Delete %n connectors</numerusform></translation></message>
  <message numerus="yes"><source>Pause %n connector(s)</source>
    <translation><numerusform>Pause %n connector</numerusform><numerusform>Pause %n connectors</numerusform></translation></message>
  <message numerus="yes"><source>Restart %n connector(s)</source>
    <translation><numerusform>Restart %n connector</numerusform><numerusform>Restart %n connectors</numerusform></translation></message>
  <message numerus="yes"><source>Resume %n connector(s)</source>
    <translation><numerusform>Resume %n connector</numerusform><numerusform>Resume %n connectors</numerusform></translation></message>
  <message numerus="yes"><source>Stop %n connector(s)</source>
    <translation><numerusform>Stop %n connector</numerusform><numerusform>Stop %n connectors</numerusform></translation></message>
  <message numerus="yes"><source>Tasks of %n connector(s) will restart.</source>
    <translation><numerusform>Tasks of %n connector will restart.</numerusform><numerusform>Tasks of %n connectors will restart.</numerusform></translation></message>
  <message numerus="yes"><source>The sink has not committed the %Ln message(s) before it, so a skip would drop them too.</source>
    <translation><numerusform>The sink has not committed the %Ln message before it, so a skip would drop that one too.</numerusform><numerusform>The sink has not committed the %Ln messages before it, so a skip would drop them too.</numerusform></translation></message>
  <message numerus="yes"><source>Undo sets %1 again, also for the %n logger(s) below it that had another level.</source>
    <translation><numerusform>Undo sets %1 again, also for the %n logger below it that had another level.</numerusform><numerusform>Undo sets %1 again, also for the %n loggers below it that had another level.</numerusform></translation></message>
  <message numerus="yes"><source>Up to %Ln earlier message(s), from offset %1 on, would be skipped too.</source>
    <translation><numerusform>Up to %Ln earlier message, from offset %1 on, would be skipped too.</numerusform><numerusform>Up to %Ln earlier messages, from offset %1 on, would be skipped too.</numerusform></translation></message>
</context>
<context>
  <name>ConnectionTest</name>
  <message numerus="yes"><source>%n broker(s)</source>
    <translation><numerusform>%n broker</numerusform><numerusform>%n brokers</numerusform></translation></message>
  <message numerus="yes"><source>%n request type(s)</source>
    <translation><numerusform>%n request type</numerusform><numerusform>%n request types</numerusform></translation></message>
  <message numerus="yes"><source>%n server(s)</source>
    <translation><numerusform>%n server</numerusform><numerusform>%n servers</numerusform></translation></message>
  <message numerus="yes"><source>and %n more</source>
    <translation><numerusform>and %n more</numerusform><numerusform>and %n more</numerusform></translation></message>
</context>
<context>
  <name>Connections</name>
  <message numerus="yes"><source>%n certificate(s)</source>
    <translation><numerusform>%n certificate</numerusform><numerusform>%n certificates</numerusform></translation></message>
  <message numerus="yes"><source>Not used here: %1 and %n more.</source>
    <translation><numerusform>Not used here: %1 and %n more.</numerusform><numerusform>Not used here: %1 and %n more.</numerusform></translation></message>
</context>
<context>
  <name>Coverage</name>
  <message numerus="yes"><source>%Ln message(s) of %1 could not be decoded (%2)</source>
    <translation><numerusform>%Ln message of %1 could not be decoded (%2)</numerusform><numerusform>%Ln messages of %1 could not be decoded (%2)</numerusform></translation></message>
  <message numerus="yes"><source>%Ln message(s) of %1 could not be decoded, and may match (%2)</source>
    <translation><numerusform>%Ln message of %1 could not be decoded, and may match (%2)</numerusform><numerusform>%Ln messages of %1 could not be decoded, and may match (%2)</numerusform></translation></message>
  <message numerus="yes"><source>%Ln message(s) of %1 could not be decoded, so only the stored bytes were searched (%2).</source>
    <translation><numerusform>%Ln message of %1 could not be decoded, so only the stored bytes were searched (%2).</numerusform><numerusform>%Ln messages of %1 could not be decoded, so only the stored bytes were searched (%2).</numerusform></translation></message>
  <message numerus="yes"><source>%Ln message(s) of %1 could not be masked, and had to be withheld (%2)</source>
    <translation><numerusform>%Ln message of %1 could not be masked, and had to be withheld (%2)</numerusform><numerusform>%Ln messages of %1 could not be masked, and had to be withheld (%2)</numerusform></translation></message>
  <message numerus="yes"><source>%Ln more part(s) of %1 could not be read</source>
    <translation><numerusform>%Ln more part of %1 could not be read</numerusform><numerusform>%Ln more parts of %1 could not be read</numerusform></translation></message>
  <message numerus="yes"><source>Earlier messages were also deleted from %Ln more topic(s).</source>
    <translation><numerusform>Earlier messages were also deleted from %Ln more topic.</numerusform><numerusform>Earlier messages were also deleted from %Ln more topics.</numerusform></translation></message>
  <message numerus="yes"><source>No message has %1, among the %Ln message(s) that Samsa checked.</source>
    <translation><numerusform>No message has %1, but Samsa checked only %Ln message.</numerusform><numerusform>No message has %1, among the %Ln messages that Samsa checked.</numerusform></translation></message>
  <message numerus="yes"><source>Samsa does not know the format of %Ln message(s) of %1, so the result has only the stored bytes.</source>
    <translation><numerusform>Samsa does not know the format of %Ln message of %1, so the result has only the stored bytes.</numerusform><numerusform>Samsa does not know the format of %Ln messages of %1, so the result has only the stored bytes.</numerusform></translation></message>
  <message numerus="yes"><source>The latest values of %1 leave out %Ln key(s) with a tombstone in one partition and an older value in another. Kafka compacts each partition separately, so such a value stays until its own partition gets a tombstone.</source>
    <translation><numerusform>The latest values of %1 leave out %Ln key with a tombstone in one partition and an older value in another. Kafka compacts each partition separately, so such a value stays until its own partition gets a tombstone.</numerusform><numerusform>The latest values of %1 leave out %Ln keys with a tombstone in one partition and an older value in another. Kafka compacts each partition separately, so such a value stays until its own partition gets a tombstone.</numerusform></translation></message>
  <message numerus="yes"><source>The latest values of %1 leave out %Ln message(s) without a key.</source>
    <translation><numerusform>The latest values of %1 leave out %Ln message without a key.</numerusform><numerusform>The latest values of %1 leave out %Ln messages without a key.</numerusform></translation></message>
  <message numerus="yes"><source>The result includes %Ln message(s) of %1 from aborted transactions, which consumers of committed messages never get.</source>
    <translation><numerusform>The result includes %Ln message of %1 from aborted transactions, which consumers of committed messages never get.</numerusform><numerusform>The result includes %Ln messages of %1 from aborted transactions, which consumers of committed messages never get.</numerusform></translation></message>
  <message numerus="yes"><source>The result includes %Ln message(s) of %1 from open transactions, which may still be aborted.</source>
    <translation><numerusform>The result includes %Ln message of %1 from open transactions, which may still be aborted.</numerusform><numerusform>The result includes %Ln messages of %1 from open transactions, which may still be aborted.</numerusform></translation></message>
  <message numerus="yes"><source>an open transaction holds back the newest messages of %1 in %n partition(s)</source>
    <translation><numerusform>an open transaction holds back the newest messages of %1 in %n partition</numerusform><numerusform>an open transaction holds back the newest messages of %1 in %n partitions</numerusform></translation></message>
</context>
<context>
  <name>DeadLetters</name>
  <message numerus="yes"><source>masking withholds %Ln dead letter(s) of %1</source>
    <translation><numerusform>masking withholds %Ln dead letter of %1</numerusform><numerusform>masking withholds %Ln dead letters of %1</numerusform></translation></message>
</context>
<context>
  <name>Decoder</name>
  <message numerus="yes"><source>%n byte(s) are left over</source>
    <translation><numerusform>%n byte is left over</numerusform><numerusform>%n bytes are left over</numerusform></translation></message>
</context>
<context>
  <name>Diagnosis</name>
  <message numerus="yes"><source>About %Ln message(s) were deleted before the group read them, and perhaps more.</source>
    <translation><numerusform>About %Ln message was deleted before the group read it, and perhaps more.</numerusform><numerusform>About %Ln messages were deleted before the group read them, and perhaps more.</numerusform></translation></message>
  <message numerus="yes"><source>About %Ln message(s) were deleted before the group read them.</source>
    <translation><numerusform>About %Ln message was deleted before the group read it.</numerusform><numerusform>About %Ln messages were deleted before the group read them.</numerusform></translation></message>
  <message numerus="yes"><source>In that time a member has left at least %Ln time(s). The last one seen was %1 on %2, at %3.</source>
    <translation><numerusform>In that time a member has left at least once. The last one seen was %1 on %2, at %3.</numerusform><numerusform>In that time a member has left at least %Ln times. The last one seen was %1 on %2, at %3.</numerusform></translation></message>
  <message numerus="yes"><source>In the last %1, %Ln member(s) left soon after joining, about one every %2: %3.</source>
    <translation><numerusform>In the last %1, %Ln member left soon after joining, about one every %2: %3.</numerusform><numerusform>In the last %1, %Ln members left soon after joining, about one every %2: %3.</numerusform></translation></message>
  <message numerus="yes"><source>It would take %1 members, but %2 has only %Ln partition(s). Make the members faster, or add partitions, which moves keys to other partitions.</source>
    <translation><numerusform>It would take %1 members, but %2 has only %Ln partition. Make the members faster, or add partitions, which moves keys to other partitions.</numerusform><numerusform>It would take %1 members, but %2 has only %Ln partitions. Make the members faster, or add partitions, which moves keys to other partitions.</numerusform></translation></message>
  <message numerus="yes"><source>Its committed offset has gone back %Ln time(s), most recently by %1.</source>
    <translation><numerusform>Its committed offset has gone back %Ln time, most recently by %1.</numerusform><numerusform>Its committed offset has gone back %Ln times, most recently by %1.</numerusform></translation></message>
  <message numerus="yes"><source>Its members have joined again %Ln time(s), about every %1.</source>
    <translation><numerusform>Its members have joined again %Ln time, about every %1.</numerusform><numerusform>Its members have joined again %Ln times, about every %1.</numerusform></translation></message>
  <message numerus="yes"><source>Samsa has seen no acknowledgement for %1, although messages wait and Kafka still counts %Ln member(s) as alive.</source>
    <translation><numerusform>Samsa has seen no acknowledgement for %1, although messages wait and Kafka still counts %Ln member as alive.</numerusform><numerusform>Samsa has seen no acknowledgement for %1, although messages wait and Kafka still counts %Ln members as alive.</numerusform></translation></message>
  <message numerus="yes"><source>Since %1, about %Ln message(s) were deleted before the group read them, and perhaps more earlier.</source>
    <translation><numerusform>Since %1, about %Ln message was deleted before the group read it, and perhaps more earlier.</numerusform><numerusform>Since %1, about %Ln messages were deleted before the group read them, and perhaps more earlier.</numerusform></translation></message>
  <message numerus="yes"><source>Since %1, about %Ln message(s) were deleted before the group read them.</source>
    <translation><numerusform>Since %1, about %Ln message was deleted before the group read it.</numerusform><numerusform>Since %1, about %Ln messages were deleted before the group read them.</numerusform></translation></message>
  <message numerus="yes"><source>Since %1, up to %Ln message(s) were deleted before the group read them.</source>
    <translation><numerusform>Since %1, up to %Ln message was deleted before the group read it.</numerusform><numerusform>Since %1, up to %Ln messages were deleted before the group read them.</numerusform></translation></message>
  <message numerus="yes"><source>The group has %Ln member(s), but none has that assignment.</source>
    <translation><numerusform>The group has %Ln member, but it does not have that assignment.</numerusform><numerusform>The group has %Ln members, but none has that assignment.</numerusform></translation></message>
  <message numerus="yes"><source>Up to %Ln message(s) were deleted before the group read them.</source>
    <translation><numerusform>Up to %Ln message was deleted before the group read it.</numerusform><numerusform>Up to %Ln messages were deleted before the group read them.</numerusform></translation></message>
</context>
<context>
  <name>Discovery</name>
  <message numerus="yes"><source>%n API key(s) will be created in Confluent Cloud, and saved with the connection %1.</source>
    <translation><numerusform>%n API key will be created in Confluent Cloud, and saved with the connection %1.</numerusform><numerusform>%n API keys will be created in Confluent Cloud, and saved with the connection %1.</numerusform></translation></message>
  <message numerus="yes"><source>Create %n API key(s) and add the connection %1</source>
    <translation><numerusform>Create %n API key and add the connection %1</numerusform><numerusform>Create %n API keys and add the connection %1</numerusform></translation></message>
</context>
<context>
  <name>Engine</name>
  <message numerus="yes"><source>%Ln aborted message(s)</source>
    <translation><numerusform>%Ln aborted message</numerusform><numerusform>%Ln aborted messages</numerusform></translation></message>
  <message numerus="yes"><source>%Ln batch(es)</source>
    <translation><numerusform>%Ln batch</numerusform><numerusform>%Ln batches</numerusform></translation></message>
  <message numerus="yes"><source>%Ln byte(s)</source>
    <translation><numerusform>%Ln byte</numerusform><numerusform>%Ln bytes</numerusform></translation></message>
  <message numerus="yes"><source>%Ln connection(s)</source>
    <translation><numerusform>%Ln connection</numerusform><numerusform>%Ln connections</numerusform></translation></message>
  <message numerus="yes"><source>%Ln day(s)</source>
    <translation><numerusform>%Ln day</numerusform><numerusform>%Ln days</numerusform></translation></message>
  <message numerus="yes"><source>%Ln hour(s)</source>
    <translation><numerusform>%Ln hour</numerusform><numerusform>%Ln hours</numerusform></translation></message>
  <message numerus="yes"><source>%Ln member(s)</source>
    <translation><numerusform>%Ln member</numerusform><numerusform>%Ln members</numerusform></translation></message>
  <message numerus="yes"><source>%Ln message(s)</source>
    <translation><numerusform>%Ln message</numerusform><numerusform>%Ln messages</numerusform></translation></message>
  <message numerus="yes"><source>%Ln minute(s)</source>
    <translation><numerusform>%Ln minute</numerusform><numerusform>%Ln minutes</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s)</source>
    <translation><numerusform>%Ln partition</numerusform><numerusform>%Ln partitions</numerusform></translation></message>
  <message numerus="yes"><source>%Ln record(s)</source>
    <translation><numerusform>%Ln record</numerusform><numerusform>%Ln records</numerusform></translation></message>
  <message numerus="yes"><source>%Ln second(s)</source>
    <translation><numerusform>%Ln second</numerusform><numerusform>%Ln seconds</numerusform></translation></message>
  <message numerus="yes"><source>%Ln topic(s)</source>
    <translation><numerusform>%Ln topic</numerusform><numerusform>%Ln topics</numerusform></translation></message>
</context>
<context>
  <name>Events</name>
  <message numerus="yes"><source>%1, %n member(s)</source>
    <translation><numerusform>%1, %n member</numerusform><numerusform>%1, %n members</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) under min ISR</source>
    <translation><numerusform>%Ln partition under min ISR</numerusform><numerusform>%Ln partitions under min ISR</numerusform></translation></message>
  <message numerus="yes"><source>%n leader(s) moved</source>
    <translation><numerusform>%n leader moved</numerusform><numerusform>%n leaders moved</numerusform></translation></message>
  <message numerus="yes"><source>%n partition(s) have a leader again</source>
    <translation><numerusform>%n partition has a leader again</numerusform><numerusform>%n partitions have a leader again</numerusform></translation></message>
  <message numerus="yes"><source>%n partition(s) without a leader</source>
    <translation><numerusform>%n partition without a leader</numerusform><numerusform>%n partitions without a leader</numerusform></translation></message>
  <message numerus="yes"><source>it joined the in-sync set of %n partition(s)</source>
    <translation><numerusform>it joined the in-sync set of %n partition</numerusform><numerusform>it joined the in-sync set of %n partitions</numerusform></translation></message>
  <message numerus="yes"><source>it joined the in-sync set of %n partition(s); all its replicas are in sync</source>
    <translation><numerusform>it joined the in-sync set of %n partition; all its replicas are in sync</numerusform><numerusform>it joined the in-sync set of %n partitions; all its replicas are in sync</numerusform></translation></message>
  <message numerus="yes"><source>it left the in-sync set of %n partition(s)</source>
    <translation><numerusform>it left the in-sync set of %n partition</numerusform><numerusform>it left the in-sync set of %n partitions</numerusform></translation></message>
  <message numerus="yes"><source>the cluster no longer lists it; it led %n partition(s)</source>
    <translation><numerusform>the cluster no longer lists it; it led %n partition</numerusform><numerusform>the cluster no longer lists it; it led %n partitions</numerusform></translation></message>
</context>
<context>
  <name>Export</name>
  <message numerus="yes"><source>(%n byte(s) that could not be decoded)</source>
    <translation><numerusform>(%n byte that could not be decoded)</numerusform><numerusform>(%n bytes that could not be decoded)</numerusform></translation></message>
</context>
<context>
  <name>ExportDialog</name>
  <message numerus="yes"><source>%1 selected message(s)</source>
    <translation><numerusform>%1 selected message</numerusform><numerusform>%1 selected messages</numerusform></translation></message>
  <message numerus="yes"><source>Mask %n field(s)</source>
    <translation><numerusform>Mask %n field</numerusform><numerusform>Mask %n fields</numerusform></translation></message>
</context>
<context>
  <name>ExportTask</name>
  <message numerus="yes"><source>%Ln selected message(s) could not be included: no longer loaded</source>
    <translation><numerusform>%Ln selected message could not be included: no longer loaded</numerusform><numerusform>%Ln selected messages could not be included: no longer loaded</numerusform></translation></message>
  <message numerus="yes"><source>Exporting %n topic(s)</source>
    <translation><numerusform>Exporting %n topic</numerusform><numerusform>Exporting %n topics</numerusform></translation></message>
  <message numerus="yes"><source>Marked %Ln message(s) of aborted or open transactions</source>
    <translation><numerusform>Marked %Ln message of an aborted or open transaction</numerusform><numerusform>Marked %Ln messages of aborted or open transactions</numerusform></translation></message>
  <message numerus="yes"><source>Saved %1 message(s) to %2</source>
    <translation><numerusform>Saved %1 message to %2</numerusform><numerusform>Saved %1 messages to %2</numerusform></translation></message>
  <message numerus="yes"><source>Withheld the contents of %Ln message(s) that could not be masked</source>
    <translation><numerusform>Withheld the contents of %Ln message that could not be masked</numerusform><numerusform>Withheld the contents of %Ln messages that could not be masked</numerusform></translation></message>
</context>
<context>
  <name>Flow</name>
  <message numerus="yes"><source>%1 dead letter(s)</source>
    <translation><numerusform>%1 dead letter</numerusform><numerusform>%1 dead letters</numerusform></translation></message>
  <message numerus="yes"><source>%1 reader(s) and writer(s)</source>
    <translation><numerusform>%1 reader and writer</numerusform><numerusform>%1 readers and writers</numerusform></translation></message>
  <message numerus="yes"><source>%1 topic(s)</source>
    <translation><numerusform>%1 topic</numerusform><numerusform>%1 topics</numerusform></translation></message>
  <message numerus="yes"><source>%1, %n task(s)</source>
    <translation><numerusform>%1, %n task</numerusform><numerusform>%1, %n tasks</numerusform></translation></message>
  <message numerus="yes"><source>%n below min ISR</source>
    <translation><numerusform>%n below min ISR</numerusform><numerusform>%n below min ISR</numerusform></translation></message>
  <message numerus="yes"><source>%n offline</source>
    <translation><numerusform>%n offline</numerusform><numerusform>%n offline</numerusform></translation></message>
  <message numerus="yes"><source>%n partition(s)</source>
    <translation><numerusform>%n partition</numerusform><numerusform>%n partitions</numerusform></translation></message>
  <message numerus="yes"><source>%n task(s) failed</source>
    <translation><numerusform>%n task failed</numerusform><numerusform>%n tasks failed</numerusform></translation></message>
  <message numerus="yes"><source>%n unreachable</source>
    <translation><numerusform>%n unreachable</numerusform><numerusform>%n unreachable</numerusform></translation></message>
</context>
<context>
  <name>FlowWording</name>
  <message numerus="yes"><source>%1 and %n more</source>
    <translation><numerusform>%1 and %n more</numerusform><numerusform>%1 and %n more</numerusform></translation></message>
</context>
<context>
  <name>FormText</name>
  <message numerus="yes"><source>%Ln topic(s)</source>
    <translation><numerusform>%Ln topic</numerusform><numerusform>%Ln topics</numerusform></translation></message>
</context>
<context>
  <name>Groups</name>
  <message numerus="yes"><source> and %n more</source>
    <translation><numerusform> and %n more</numerusform><numerusform> and %n more</numerusform></translation></message>
  <message numerus="yes"><source>%n group(s) will be deleted, and lose their positions.</source>
    <translation><numerusform>%n group will be deleted, and lose its positions.</numerusform><numerusform>%n groups will be deleted, and lose their positions.</numerusform></translation></message>
  <message numerus="yes"><source>%n partition(s) as planned</source>
    <translation><numerusform>%n partition as planned</numerusform><numerusform>%n partitions as planned</numerusform></translation></message>
  <message numerus="yes"><source>%n partition(s) will have no committed offset, so auto.offset.reset decides where consumers start.</source>
    <translation><numerusform>%n partition will have no committed offset, so auto.offset.reset decides where consumers start.</numerusform><numerusform>%n partitions will have no committed offset, so auto.offset.reset decides where consumers start.</numerusform></translation></message>
  <message numerus="yes"><source>Commits an offset for %n partition(s) that had none.</source>
    <translation><numerusform>Commits an offset for %n partition that had none.</numerusform><numerusform>Commits an offset for %n partitions that had none.</numerusform></translation></message>
  <message numerus="yes"><source>Delete %n group(s)</source>
    <translation><numerusform>Delete %n group</numerusform><numerusform>Delete %n groups</numerusform></translation></message>
  <message numerus="yes"><source>No change for %n partition(s).</source>
    <translation><numerusform>No change for %n partition.</numerusform><numerusform>No change for %n partitions.</numerusform></translation></message>
  <message numerus="yes"><source>The lag of %n more group(s) is not exact.</source>
    <translation><numerusform>The lag of %n more group is not exact.</numerusform><numerusform>The lag of %n more groups is not exact.</numerusform></translation></message>
  <message numerus="yes"><source>it has %n member(s) (%1): stop all consumers before resetting offsets</source>
    <translation><numerusform>it has %n member (%1): stop all consumers before resetting offsets</numerusform><numerusform>it has %n members (%1): stop all consumers before resetting offsets</numerusform></translation></message>
  <message numerus="yes"><source>it has %n member(s): stop them first</source>
    <translation><numerusform>it has %n member: stop them first</numerusform><numerusform>it has %n members: stop them first</numerusform></translation></message>
  <message numerus="yes"><source>the group has %n member(s)</source>
    <translation><numerusform>the group has %n member</numerusform><numerusform>the group has %n members</numerusform></translation></message>
</context>
<context>
  <name>GroupsPage</name>
  <message numerus="yes"><source>%Ln problem(s)</source>
    <translation><numerusform>%Ln problem</numerusform><numerusform>%Ln problems</numerusform></translation></message>
</context>
<context>
  <name>Inventory</name>
  <message numerus="yes"><source>%Ln ACL(s) were added for %1.</source>
    <translation><numerusform>%Ln ACL was added for %1.</numerusform><numerusform>%Ln ACLs were added for %1.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln ACL(s) were removed from %1.</source>
    <translation><numerusform>%Ln ACL was removed from %1.</numerusform><numerusform>%Ln ACLs were removed from %1.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln setting(s) of %1 were changed.</source>
    <translation><numerusform>%Ln setting of %1 was changed.</numerusform><numerusform>%Ln settings of %1 were changed.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln topic(s)</source>
    <translation><numerusform>%Ln topic</numerusform><numerusform>%Ln topics</numerusform></translation></message>
  <message numerus="yes"><source>%Ln topic(s) got more partitions: %1.</source>
    <translation><numerusform>%Ln topic got more partitions: %1.</numerusform><numerusform>%Ln topics got more partitions: %1.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln topic(s) were created: %1.</source>
    <translation><numerusform>%Ln topic was created: %1.</numerusform><numerusform>%Ln topics were created: %1.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln topic(s) were deleted and created again: %1.</source>
    <translation><numerusform>%Ln topic was deleted and created again: %1.</numerusform><numerusform>%Ln topics were deleted and created again: %1.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln topic(s) were deleted: %1.</source>
    <translation><numerusform>%Ln topic was deleted: %1.</numerusform><numerusform>%Ln topics were deleted: %1.</numerusform></translation></message>
</context>
<context>
  <name>JsonNode</name>
  <message numerus="yes"><source>object, %n field(s)</source>
    <translation><numerusform>object, %n field</numerusform><numerusform>object, %n fields</numerusform></translation></message>
</context>
<context>
  <name>Ksql</name>
  <message numerus="yes"><source>Ran %n ksqlDB statement(s)</source>
    <translation><numerusform>Ran %n ksqlDB statement</numerusform><numerusform>Ran %n ksqlDB statements</numerusform></translation></message>
  <message numerus="yes"><source>Run %n ksqlDB statement(s)</source>
    <translation><numerusform>Run %n ksqlDB statement</numerusform><numerusform>Run %n ksqlDB statements</numerusform></translation></message>
  <message numerus="yes"><source>Samsa ended the query after %n row(s)</source>
    <translation><numerusform>Samsa ended the query after %n row</numerusform><numerusform>Samsa ended the query after %n rows</numerusform></translation></message>
  <message numerus="yes"><source>Samsa ended the query after %n second(s)</source>
    <translation><numerusform>Samsa ended the query after %n second</numerusform><numerusform>Samsa ended the query after %n seconds</numerusform></translation></message>
  <message numerus="yes"><source>ksqlDB will run %n statement(s).</source>
    <translation><numerusform>ksqlDB will run %n statement.</numerusform><numerusform>ksqlDB will run %n statements.</numerusform></translation></message>
</context>
<context>
  <name>Lab</name>
  <message numerus="yes"><source>%Ln partition(s)</source>
    <translation><numerusform>%Ln partition</numerusform><numerusform>%Ln partitions</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) of %1</source>
    <translation><numerusform>%Ln partition of %1</numerusform><numerusform>%Ln partitions of %1</numerusform></translation></message>
  <message numerus="yes"><source>The controller wrote %Ln no-op record(s), which change nothing</source>
    <translation><numerusform>The controller wrote %Ln no-op record, which changes nothing</numerusform><numerusform>The controller wrote %Ln no-op records, which change nothing</numerusform></translation></message>
  <message numerus="yes"><source>Topic %1 was created with %Ln partition(s)</source>
    <translation><numerusform>Topic %1 was created with %Ln partition</numerusform><numerusform>Topic %1 was created with %Ln partitions</numerusform></translation></message>
</context>
<context>
  <name>LocalCluster</name>
  <message numerus="yes"><source>%n setting(s)</source>
    <translation><numerusform>%n setting</numerusform><numerusform>%n settings</numerusform></translation></message>
  <message numerus="yes"><source>%n topic(s) will be permanently deleted (messages: up to %1).</source>
    <translation><numerusform>%n topic will be permanently deleted (messages: up to %1).</numerusform><numerusform>%n topics will be permanently deleted (messages: up to %1).</numerusform></translation></message>
</context>
<context>
  <name>Maintenance</name>
  <message numerus="yes"><source>%Ln move(s) not started</source>
    <translation><numerusform>%Ln move not started</numerusform><numerusform>%Ln moves not started</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) of %1 would go offline.</source>
    <translation><numerusform>%Ln partition of %1 would go offline.</numerusform><numerusform>%Ln partitions of %1 would go offline.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) of %1 would lose messages in an unclean election.</source>
    <translation><numerusform>%Ln partition of %1 would lose messages in an unclean election.</numerusform><numerusform>%Ln partitions of %1 would lose messages in an unclean election.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) of %1 would refuse writes with acks=all.</source>
    <translation><numerusform>%Ln partition of %1 would refuse writes with acks=all.</numerusform><numerusform>%Ln partitions of %1 would refuse writes with acks=all.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) of %1 would still be failing.</source>
    <translation><numerusform>%Ln partition of %1 would still be failing.</numerusform><numerusform>%Ln partitions of %1 would still be failing.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) will stop moving.</source>
    <translation><numerusform>%Ln partition will stop moving.</numerusform><numerusform>%Ln partitions will stop moving.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln replica(s)</source>
    <translation><numerusform>%Ln replica</numerusform><numerusform>%Ln replicas</numerusform></translation></message>
  <message numerus="yes"><source>%Ln replica(s) are out of sync.</source>
    <translation><numerusform>%Ln replica is out of sync.</numerusform><numerusform>%Ln replicas are out of sync.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln replica(s) will move to another log directory of broker %1.</source>
    <translation><numerusform>%Ln replica will move to another log directory of broker %1.</numerusform><numerusform>%Ln replicas will move to another log directory of broker %1.</numerusform></translation></message>
  <message numerus="yes"><source>%n broker(s) answer, but the controller does not</source>
    <translation><numerusform>%n broker answers, but the controller does not</numerusform><numerusform>%n brokers answer, but the controller does not</numerusform></translation></message>
  <message numerus="yes"><source>%n broker(s) could not be read</source>
    <translation><numerusform>%n broker could not be read</numerusform><numerusform>%n brokers could not be read</numerusform></translation></message>
  <message numerus="yes"><source>%n log directory(s) are offline.</source>
    <translation><numerusform>%n log directory is offline.</numerusform><numerusform>%n log directories are offline.</numerusform></translation></message>
  <message numerus="yes"><source>%n new leader(s)</source>
    <translation><numerusform>%n new leader</numerusform><numerusform>%n new leaders</numerusform></translation></message>
  <message numerus="yes"><source>%n of %1 brokers are up</source>
    <translation><numerusform>%n of %1 brokers is up</numerusform><numerusform>%n of %1 brokers are up</numerusform></translation></message>
  <message numerus="yes"><source>%n quota(s) will change.</source>
    <translation><numerusform>%n quota will change.</numerusform><numerusform>%n quotas will change.</numerusform></translation></message>
  <message numerus="yes"><source>%n topic(s)</source>
    <translation><numerusform>%n topic</numerusform><numerusform>%n topics</numerusform></translation></message>
  <message numerus="yes"><source>Cancelled %Ln move(s)</source>
    <translation><numerusform>Cancelled %Ln move</numerusform><numerusform>Cancelled %Ln moves</numerusform></translation></message>
  <message numerus="yes"><source>Change %n quota(s)</source>
    <translation><numerusform>Change %n quota</numerusform><numerusform>Change %n quotas</numerusform></translation></message>
  <message numerus="yes"><source>Started %Ln move(s)</source>
    <translation><numerusform>Started %Ln move</numerusform><numerusform>Started %Ln moves</numerusform></translation></message>
  <message numerus="yes"><source>The replicas of %Ln partition(s) will move.</source>
    <translation><numerusform>The replicas of %Ln partition will move.</numerusform><numerusform>The replicas of %Ln partitions will move.</numerusform></translation></message>
  <message numerus="yes"><source>broker %1 holds %Ln replica(s) of topics that this login cannot see</source>
    <translation><numerusform>broker %1 holds %Ln replica of topics that this login cannot see</numerusform><numerusform>broker %1 holds %Ln replicas of topics that this login cannot see</numerusform></translation></message>
  <message numerus="yes"><source>in a quorum of %n voter(s)</source>
    <translation><numerusform>in a quorum of %n voter</numerusform><numerusform>in a quorum of %n voters</numerusform></translation></message>
  <message numerus="yes"><source>the log directories hold %Ln replica(s) of topics that this login cannot see</source>
    <translation><numerusform>the log directories hold %Ln replica of topics that this login cannot see</numerusform><numerusform>the log directories hold %Ln replicas of topics that this login cannot see</numerusform></translation></message>
</context>
<context>
  <name>MaskDialog</name>
  <message numerus="yes"><source>%n message(s) could not be decoded.</source>
    <translation><numerusform>%n message could not be decoded.</numerusform><numerusform>%n messages could not be decoded.</numerusform></translation></message>
</context>
<context>
  <name>Masking</name>
  <message numerus="yes"><source>%n field(s)</source>
    <translation><numerusform>%n field</numerusform><numerusform>%n fields</numerusform></translation></message>
  <message numerus="yes"><source>%n message(s) could not be decoded</source>
    <translation><numerusform>%n message could not be decoded</numerusform><numerusform>%n messages could not be decoded</numerusform></translation></message>
  <message numerus="yes"><source>%n rule(s)</source>
    <translation><numerusform>%n rule</numerusform><numerusform>%n rules</numerusform></translation></message>
</context>
<context>
  <name>MessageDifference</name>
  <message numerus="yes"><source>Samsa found no difference from the %Ln message(s) before it in format, schema or size, and could not compare its fields.</source>
    <translation><numerusform>Samsa found no difference from the message before it in format, schema or size, and could not compare its fields.</numerusform><numerusform>Samsa found no difference from the %Ln messages before it in format, schema or size, and could not compare its fields.</numerusform></translation></message>
  <message numerus="yes"><source>Samsa found no difference from the %Ln message(s) before it in format, schema, fields or size.</source>
    <translation><numerusform>Samsa found no difference from the message before it in format, schema, fields or size.</numerusform><numerusform>Samsa found no difference from the %Ln messages before it in format, schema, fields or size.</numerusform></translation></message>
</context>
<context>
  <name>Mirrors</name>
  <message numerus="yes"><source>No change for %n partition(s).</source>
    <translation><numerusform>No change for %n partition.</numerusform><numerusform>No change for %n partitions.</numerusform></translation></message>
  <message numerus="yes"><source>Send home once what was written to %1. This also sends %n message(s) that %2 already has or has replaced: %3</source>
    <translation><numerusform>Send home once what was written to %1. This also sends %n message that %2 already has or has replaced: %3</numerusform><numerusform>Send home once what was written to %1. This also sends %n messages that %2 already has or has replaced: %3</numerusform></translation></message>
  <message numerus="yes"><source>The group still has %n member(s) on %1. Stop them, or both clusters' consumers will process the same messages.</source>
    <translation><numerusform>The group still has %n member on %1. Stop it, or both clusters' consumers will process the same messages.</numerusform><numerusform>The group still has %n members on %1. Stop them, or both clusters' consumers will process the same messages.</numerusform></translation></message>
  <message numerus="yes"><source>This leaves out %n partition(s), because %1.</source>
    <translation><numerusform>This leaves out %n partition, because %1.</numerusform><numerusform>This leaves out %n partitions, because %1.</numerusform></translation></message>
  <message numerus="yes"><source>it already has %n member(s) on %1: stop them before failing over</source>
    <translation><numerusform>it already has %n member on %1: stop it before failing over</numerusform><numerusform>it already has %n members on %1: stop them before failing over</numerusform></translation></message>
  <message numerus="yes"><source>it still has %n member(s) on %1; stop them first</source>
    <translation><numerusform>it still has %n member on %1; stop it first</numerusform><numerusform>it still has %n members on %1; stop them first</numerusform></translation></message>
</context>
<context>
  <name>Overview</name>
  <message numerus="yes"><source>%1; %Ln problem(s)</source>
    <translation><numerusform>%1; %Ln problem</numerusform><numerusform>%1; %Ln problems</numerusform></translation></message>
  <message numerus="yes"><source>leads %n partition(s)</source>
    <translation><numerusform>leads %n partition</numerusform><numerusform>leads %n partitions</numerusform></translation></message>
  <message numerus="yes"><source>up, %Ln replica(s) behind</source>
    <translation><numerusform>up, %Ln replica behind</numerusform><numerusform>up, %Ln replicas behind</numerusform></translation></message>
</context>
<context>
  <name>Problem</name>
  <message numerus="yes"><source>%1 backup(s)</source>
    <translation><numerusform>%1 backup</numerusform><numerusform>%1 backups</numerusform></translation></message>
  <message numerus="yes"><source>%1 has %2 open dead letter(s).</source>
    <translation><numerusform>%1 has %2 open dead letter.</numerusform><numerusform>%1 has %2 open dead letters.</numerusform></translation></message>
  <message numerus="yes"><source>%1 message(s) of %2 failed in %3.</source>
    <translation><numerusform>%1 message of %2 failed in %3.</numerusform><numerusform>%1 messages of %2 failed in %3.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln dead letter(s) waited in %1.</source>
    <translation><numerusform>%Ln dead letter waited in %1.</numerusform><numerusform>%Ln dead letters waited in %1.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) were offline.</source>
    <translation><numerusform>%Ln partition was offline.</numerusform><numerusform>%Ln partitions were offline.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) were under min ISR.</source>
    <translation><numerusform>%Ln partition was under min ISR.</numerusform><numerusform>%Ln partitions were under min ISR.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) were under-replicated.</source>
    <translation><numerusform>%Ln partition was under-replicated.</numerusform><numerusform>%Ln partitions were under-replicated.</numerusform></translation></message>
  <message numerus="yes"><source>About %Ln message(s) expired before group %1 read them, and perhaps more while Samsa was not watching.</source>
    <translation><numerusform>About %Ln message expired before group %1 read it, and perhaps more while Samsa was not watching.</numerusform><numerusform>About %Ln messages expired before group %1 read them, and perhaps more while Samsa was not watching.</numerusform></translation></message>
  <message numerus="yes"><source>About %Ln message(s) expired before group %1 read them.</source>
    <translation><numerusform>About %Ln message expired before group %1 read it.</numerusform><numerusform>About %Ln messages expired before group %1 read them.</numerusform></translation></message>
  <message numerus="yes"><source>Group %1 is %2 message(s) behind.</source>
    <translation><numerusform>Group %1 is %2 message behind.</numerusform><numerusform>Group %1 is %2 messages behind.</numerusform></translation></message>
  <message numerus="yes"><source>Nobody can read or write %1 partition(s) of %2, because no leader answers.</source>
    <translation><numerusform>Nobody can read or write %1 partition of %2, because no leader answers.</numerusform><numerusform>Nobody can read or write %1 partitions of %2, because no leader answers.</numerusform></translation></message>
  <message numerus="yes"><source>Producers with acks=all cannot write to %1 partition(s) of %2, because too few replicas are in sync.</source>
    <translation><numerusform>Producers with acks=all cannot write to %1 partition of %2, because too few replicas are in sync.</numerusform><numerusform>Producers with acks=all cannot write to %1 partitions of %2, because too few replicas are in sync.</numerusform></translation></message>
  <message numerus="yes"><source>Replicas are out of sync in %1 partition(s) of %2.</source>
    <translation><numerusform>Replicas are out of sync in %1 partition of %2.</numerusform><numerusform>Replicas are out of sync in %1 partitions of %2.</numerusform></translation></message>
  <message numerus="yes"><source>The cluster has no quorum, and cannot elect leaders until you start %n more broker(s).</source>
    <translation><numerusform>The cluster has no quorum, and cannot elect leaders until you start %n more broker.</numerusform><numerusform>The cluster has no quorum, and cannot elect leaders until you start %n more brokers.</numerusform></translation></message>
</context>
<context>
  <name>ProviderAdmin</name>
  <message numerus="yes"><source>%1 needs at least %n replica(s)</source>
    <translation><numerusform>%1 needs at least %n replica</numerusform><numerusform>%1 needs at least %n replicas</numerusform></translation></message>
</context>
<context>
  <name>ProviderApi</name>
  <message numerus="yes"><source>The rate limit of %1 was reached. Try again in %n second(s).</source>
    <translation><numerusform>The rate limit of %1 was reached. Try again in %n second.</numerusform><numerusform>The rate limit of %1 was reached. Try again in %n seconds.</numerusform></translation></message>
</context>
<context>
  <name>Query</name>
  <message numerus="yes"><source>%1 and %n more topic(s)</source>
    <translation><numerusform>%1 and %n more topic</numerusform><numerusform>%1 and %n more topics</numerusform></translation></message>
</context>
<context>
  <name>Registry</name>
  <message numerus="yes"><source>%n deleted version(s) of %1 will be restored.</source>
    <translation><numerusform>%n deleted version of %1 will be restored.</numerusform><numerusform>%n deleted versions of %1 will be restored.</numerusform></translation></message>
  <message numerus="yes"><source>%n version(s) of %1 will be deleted.</source>
    <translation><numerusform>%n version of %1 will be deleted.</numerusform><numerusform>%n versions of %1 will be deleted.</numerusform></translation></message>
  <message numerus="yes"><source>%n version(s) of %1 will be permanently deleted.</source>
    <translation><numerusform>%n version of %1 will be permanently deleted.</numerusform><numerusform>%n versions of %1 will be permanently deleted.</numerusform></translation></message>
</context>
<context>
  <name>Replay</name>
  <message numerus="yes"><source>%1 has no leader for %n of its partitions. Sending waits, and fails if no leader is elected.</source>
    <translation><numerusform>%1 has no leader for %n of its partitions. Sending waits, and fails if no leader is elected.</numerusform><numerusform>%1 has no leader for %n of its partitions. Sending waits, and fails if no leader is elected.</numerusform></translation></message>
  <message numerus="yes"><source>%1 is compacted, and these messages would replace the newer values of at least %n key(s).</source>
    <translation><numerusform>%1 is compacted, and these messages would replace the newer values of at least %n key.</numerusform><numerusform>%1 is compacted, and these messages would replace the newer values of at least %n keys.</numerusform></translation></message>
  <message numerus="yes"><source>The target cannot start its first transaction: the transaction log needs %1 replicas (transaction.state.log.replication.factor), but the number of running brokers is %n. Sending waits for more brokers, unless you run it without transactions.</source>
    <translation><numerusform>The target cannot start its first transaction: the transaction log needs %1 replicas (transaction.state.log.replication.factor), but the number of running brokers is %n. Sending waits for more brokers, unless you run it without transactions.</numerusform><numerusform>The target cannot start its first transaction: the transaction log needs %1 replicas (transaction.state.log.replication.factor), but the number of running brokers is %n. Sending waits for more brokers, unless you run it without transactions.</numerusform></translation></message>
</context>
<context>
  <name>ReplayCard</name>
  <message numerus="yes"><source>%Ln duplicate(s) by %1 will be left out.</source>
    <translation><numerusform>%Ln duplicate by %1 will be left out.</numerusform><numerusform>%Ln duplicates by %1 will be left out.</numerusform></translation></message>
  <message numerus="yes"><source>It continues after %Ln message(s) that arrived earlier.</source>
    <translation><numerusform>It continues after %Ln message that arrived earlier.</numerusform><numerusform>It continues after %Ln messages that arrived earlier.</numerusform></translation></message>
</context>
<context>
  <name>ReplayTask</name>
  <message numerus="yes"><source>%1 message(s) arrived, %2, %3, %4 of the range.</source>
    <translation><numerusform>%1 message arrived, %2, %3, %4 of the range.</numerusform><numerusform>%1 messages arrived, %2, %3, %4 of the range.</numerusform></translation></message>
  <message numerus="yes"><source>%1 message(s) arrived, %2, in %3.</source>
    <translation><numerusform>%1 message arrived, %2, in %3.</numerusform><numerusform>%1 messages arrived, %2, in %3.</numerusform></translation></message>
  <message numerus="yes"><source>Paused after %1 message(s), %2.</source>
    <translation><numerusform>Paused after %1 message, %2.</numerusform><numerusform>Paused after %1 messages, %2.</numerusform></translation></message>
  <message numerus="yes"><source>Stopped after %1 message(s). You can continue it.</source>
    <translation><numerusform>Stopped after %1 message. You can continue it.</numerusform><numerusform>Stopped after %1 messages. You can continue it.</numerusform></translation></message>
</context>
<context>
  <name>Review</name>
  <message numerus="yes"><source>%1, and %n more broad permission(s)</source>
    <translation><numerusform>%1, and %n more broad permission</numerusform><numerusform>%1, and %n more broad permissions</numerusform></translation></message>
  <message numerus="yes"><source>%Ln group(s) have no members, and have read no message written in the last %1.</source>
    <translation><numerusform>%Ln group have no members, and have read no message written in the last %1.</numerusform><numerusform>%Ln groups have no members, and have read no message written in the last %1.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln other topic(s)</source>
    <translation><numerusform>%Ln other topic</numerusform><numerusform>%Ln other topics</numerusform></translation></message>
  <message numerus="yes"><source>%Ln topic(s)</source>
    <translation><numerusform>%Ln topic</numerusform><numerusform>%Ln topics</numerusform></translation></message>
  <message numerus="yes"><source>%Ln topic(s) (%1) have no message dated in the last %2 days, and %3.</source>
    <translation><numerusform>%Ln topic (%1) has no message dated in the last %2 days, and %3.</numerusform><numerusform>%Ln topics (%1) have no message dated in the last %2 days, and %3.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln topic(s) grow without limit.</source>
    <translation><numerusform>%Ln topic grows without limit.</numerusform><numerusform>%Ln topics grow without limit.</numerusform></translation></message>
  <message numerus="yes"><source>%n ACL(s) can match no client, so nobody gains access.</source>
    <translation><numerusform>%n ACL can match no client, so nobody gains access.</numerusform><numerusform>%n ACLs can match no client, so nobody gains access.</numerusform></translation></message>
  <message numerus="yes"><source>%n denial(s) can match no client, so nobody is refused.</source>
    <translation><numerusform>%n denial can match no client, so nobody is refused.</numerusform><numerusform>%n denials can match no client, so nobody is refused.</numerusform></translation></message>
  <message numerus="yes"><source>%n name(s) have ACLs, but match no topic.</source>
    <translation><numerusform>%n name has ACLs, but matches no topic.</numerusform><numerusform>%n names have ACLs, but match no topic.</numerusform></translation></message>
  <message numerus="yes"><source>%n other check(s)</source>
    <translation><numerusform>%n other check</numerusform><numerusform>%n other checks</numerusform></translation></message>
  <message numerus="yes"><source>Abort %Ln transaction(s).</source>
    <translation><numerusform>Abort %Ln transaction.</numerusform><numerusform>Abort %Ln transactions.</numerusform></translation></message>
  <message numerus="yes"><source>Broker %1's disk will be full in %2, and %Ln other disk(s) within a month.</source>
    <translation><numerusform>Broker %1's disk will be full in %2, and %Ln other disk within a month.</numerusform><numerusform>Broker %1's disk will be full in %2, and %Ln other disks within a month.</numerusform></translation></message>
  <message numerus="yes"><source>Compressing %Ln topic(s) would save %1.</source>
    <translation><numerusform>Compressing %Ln topic would save %1.</numerusform><numerusform>Compressing %Ln topics would save %1.</numerusform></translation></message>
  <message numerus="yes"><source>Correct %n denial(s). The clients that they were meant for are then refused.</source>
    <translation><numerusform>Correct %n denial. The clients that it was meant for are then refused.</numerusform><numerusform>Correct %n denials. The clients that they were meant for are then refused.</numerusform></translation></message>
  <message numerus="yes"><source>Delete %n ACL(s).</source>
    <translation><numerusform>Delete %n ACL.</numerusform><numerusform>Delete %n ACLs.</numerusform></translation></message>
  <message numerus="yes"><source>Hanging transactions stop compaction in %Ln topic(s).</source>
    <translation><numerusform>Hanging transactions stop compaction in %Ln topic.</numerusform><numerusform>Hanging transactions stop compaction in %Ln topics.</numerusform></translation></message>
  <message numerus="yes"><source>In %Ln topic(s), one broker leads all partitions.</source>
    <translation><numerusform>In %Ln topic, one broker leads all partitions.</numerusform><numerusform>In %Ln topics, one broker leads all partitions.</numerusform></translation></message>
  <message numerus="yes"><source>In %Ln topic(s), one partition holds far more than the others.</source>
    <translation><numerusform>In %Ln topic, one partition holds far more than the others.</numerusform><numerusform>In %Ln topics, one partition holds far more than the others.</numerusform></translation></message>
  <message numerus="yes"><source>Let other replicas lead %Ln partition(s). No data is copied.</source>
    <translation><numerusform>Let other replicas lead %Ln partition. No data is copied.</numerusform><numerusform>Let other replicas lead %Ln partitions. No data is copied.</numerusform></translation></message>
  <message numerus="yes"><source>Limit the size of %Ln topic(s). %1 will keep the least, about %2 of messages.</source>
    <translation><numerusform>Limit the size of %Ln topic. %1 will keep the least, about %2 of messages.</numerusform><numerusform>Limit the size of %Ln topics. %1 will keep the least, about %2 of messages.</numerusform></translation></message>
  <message numerus="yes"><source>Move %Ln partition(s) (%1) to brokers that hold less.</source>
    <translation><numerusform>Move %Ln partition (%1) to brokers that hold less.</numerusform><numerusform>Move %Ln partitions (%1) to brokers that hold less.</numerusform></translation></message>
  <message numerus="yes"><source>Replace the broad ACLs with %n narrower one(s), without Write.</source>
    <translation><numerusform>Replace the broad ACLs with %n narrower one, without Write.</numerusform><numerusform>Replace the broad ACLs with %n narrower ones, without Write.</numerusform></translation></message>
  <message numerus="yes"><source>Spread %Ln partition(s) over the racks.</source>
    <translation><numerusform>Spread %Ln partition over the racks.</numerusform><numerusform>Spread %Ln partitions over the racks.</numerusform></translation></message>
  <message numerus="yes"><source>Stopping one controller would lose the quorum: it has only %n voter(s).</source>
    <translation><numerusform>Stopping one controller would lose the quorum: it has only %n voter.</numerusform><numerusform>Stopping one controller would lose the quorum: it has only %n voters.</numerusform></translation></message>
  <message numerus="yes"><source>The disk that %Ln broker(s) share will be full in %1.</source>
    <translation><numerusform>The disk that %Ln broker share will be full in %1.</numerusform><numerusform>The disk that %Ln brokers share will be full in %1.</numerusform></translation></message>
  <message numerus="yes"><source>Timestamps in the future stop retention in %Ln topic(s).</source>
    <translation><numerusform>Timestamps in the future stop retention in %Ln topic.</numerusform><numerusform>Timestamps in the future stop retention in %Ln topics.</numerusform></translation></message>
  <message numerus="yes"><source>about %Ln day(s)</source>
    <translation><numerusform>about %Ln day</numerusform><numerusform>about %Ln days</numerusform></translation></message>
</context>
<context>
  <name>SearchReport</name>
  <message numerus="yes"><source>The search has %n more gap(s).</source>
    <translation><numerusform>The search has %n more gap.</numerusform><numerusform>The search has %n more gaps.</numerusform></translation></message>
  <message numerus="yes"><source>in %1 message(s).</source>
    <translation><numerusform>in %1 message.</numerusform><numerusform>in %1 messages.</numerusform></translation></message>
</context>
<context>
  <name>SidebarHealth</name>
  <message numerus="yes"><source>%n broker(s) down</source>
    <translation><numerusform>%n broker down</numerusform><numerusform>%n brokers down</numerusform></translation></message>
</context>
<context>
  <name>Sql</name>
  <message numerus="yes"><source>The fields are NULL for %Ln message(s) of %1 without an object as the value.</source>
    <translation><numerusform>The fields are NULL for %Ln message of %1 without an object as the value.</numerusform><numerusform>The fields are NULL for %Ln messages of %1 without an object as the value.</numerusform></translation></message>
</context>
<context>
  <name>State</name>
  <message numerus="yes"><source>%1 and %n more</source>
    <translation><numerusform>%1 and %n more</numerusform><numerusform>%1 and %n more</numerusform></translation></message>
  <message numerus="yes"><source>%Ln created</source>
    <translation><numerusform>%Ln created</numerusform><numerusform>%Ln created</numerusform></translation></message>
  <message numerus="yes"><source>%Ln deleted</source>
    <translation><numerusform>%Ln deleted</numerusform><numerusform>%Ln deleted</numerusform></translation></message>
  <message numerus="yes"><source>%Ln more line(s) differ</source>
    <translation><numerusform>%Ln more line differs</numerusform><numerusform>%Ln more lines differ</numerusform></translation></message>
  <message numerus="yes"><source>%Ln updated</source>
    <translation><numerusform>%Ln updated</numerusform><numerusform>%Ln updated</numerusform></translation></message>
  <message numerus="yes"><source>%n ACL(s)</source>
    <translation><numerusform>%n ACL</numerusform><numerusform>%n ACLs</numerusform></translation></message>
  <message numerus="yes"><source>%n replica(s)</source>
    <translation><numerusform>%n replica</numerusform><numerusform>%n replicas</numerusform></translation></message>
  <message numerus="yes"><source>%n subject(s)</source>
    <translation><numerusform>%n subject</numerusform><numerusform>%n subjects</numerusform></translation></message>
  <message numerus="yes"><source>The cluster has %n ACL(s) of a kind that Samsa does not know.</source>
    <translation><numerusform>The cluster has %n ACL of a kind that Samsa does not know.</numerusform><numerusform>The cluster has %n ACLs of a kind that Samsa does not know.</numerusform></translation></message>
  <message numerus="yes"><source>The cluster has only %n running broker(s).</source>
    <translation><numerusform>The cluster has only %n running broker.</numerusform><numerusform>The cluster has only %n running brokers.</numerusform></translation></message>
  <message numerus="yes"><source>The drift has %n more obstacle(s).</source>
    <translation><numerusform>The drift has %n more obstacle.</numerusform><numerusform>The drift has %n more obstacles.</numerusform></translation></message>
  <message numerus="yes"><source>The file has %n more mistake(s).</source>
    <translation><numerusform>The file has %n more mistake.</numerusform><numerusform>The file has %n more mistakes.</numerusform></translation></message>
  <message numerus="yes"><source>The file lists %n version(s) of %1, and a reference counts them from 1.</source>
    <translation><numerusform>The file lists %n version of %1, and a reference counts them from 1.</numerusform><numerusform>The file lists %n versions of %1, and a reference counts them from 1.</numerusform></translation></message>
</context>
<context>
  <name>Team</name>
  <message numerus="yes"><source>%n accepted finding(s)</source>
    <translation><numerusform>%n accepted finding</numerusform><numerusform>%n accepted findings</numerusform></translation></message>
  <message numerus="yes"><source>%n alert rule(s)</source>
    <translation><numerusform>%n alert rule</numerusform><numerusform>%n alert rules</numerusform></translation></message>
  <message numerus="yes"><source>%n connection(s)</source>
    <translation><numerusform>%n connection</numerusform><numerusform>%n connections</numerusform></translation></message>
  <message numerus="yes"><source>%n file(s) changed</source>
    <translation><numerusform>%n file changed</numerusform><numerusform>%n files changed</numerusform></translation></message>
  <message numerus="yes"><source>%n mask(s)</source>
    <translation><numerusform>%n mask</numerusform><numerusform>%n masks</numerusform></translation></message>
  <message numerus="yes"><source>%n saved item(s)</source>
    <translation><numerusform>%n saved item</numerusform><numerusform>%n saved items</numerusform></translation></message>
</context>
<context>
  <name>Text</name>
  <message numerus="yes"><source>(%Ln internal topic(s))</source>
    <translation><numerusform>(%Ln internal topic)</numerusform><numerusform>(%Ln internal topics)</numerusform></translation></message>
  <message numerus="yes"><source>It is running, with %n member(s).</source>
    <translation><numerusform>It is running, with %n member.</numerusform><numerusform>It is running, with %n members.</numerusform></translation></message>
</context>
<context>
  <name>TopicStatus</name>
  <message numerus="yes"><source>%Ln partition(s) under min ISR</source>
    <translation><numerusform>%Ln partition under min ISR</numerusform><numerusform>%Ln partitions under min ISR</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) without a leader</source>
    <translation><numerusform>%Ln partition without a leader</numerusform><numerusform>%Ln partitions without a leader</numerusform></translation></message>
  <message numerus="yes"><source>%Ln under-replicated partition(s)</source>
    <translation><numerusform>%Ln under-replicated partition</numerusform><numerusform>%Ln under-replicated partitions</numerusform></translation></message>
  <message numerus="yes"><source>%Ln unreachable partition(s)</source>
    <translation><numerusform>%Ln unreachable partition</numerusform><numerusform>%Ln unreachable partitions</numerusform></translation></message>
  <message numerus="yes"><source>moving %n partition(s)</source>
    <translation><numerusform>moving %n partition</numerusform><numerusform>moving %n partitions</numerusform></translation></message>
</context>
<context>
  <name>Topics</name>
  <message numerus="yes"><source>%n group(s)</source>
    <translation><numerusform>%n group</numerusform><numerusform>%n groups</numerusform></translation></message>
  <message numerus="yes"><source>%n setting(s) of %1 will change.</source>
    <translation><numerusform>%n setting of %1 will change.</numerusform><numerusform>%n settings of %1 will change.</numerusform></translation></message>
  <message numerus="yes"><source>%n topic(s) and their messages will be permanently deleted.</source>
    <translation><numerusform>%n topic and its messages will be permanently deleted.</numerusform><numerusform>%n topics and their messages will be permanently deleted.</numerusform></translation></message>
  <message numerus="yes"><source>Change settings of %n topic(s)</source>
    <translation><numerusform>Change settings of %n topic</numerusform><numerusform>Change settings of %n topics</numerusform></translation></message>
  <message numerus="yes"><source>Delete %n topic(s)</source>
    <translation><numerusform>Delete %n topic</numerusform><numerusform>Delete %n topics</numerusform></translation></message>
  <message numerus="yes"><source>Messages of %n topic(s) will be permanently deleted.</source>
    <translation><numerusform>Messages of %n topic will be permanently deleted.</numerusform><numerusform>Messages of %n topics will be permanently deleted.</numerusform></translation></message>
  <message numerus="yes"><source>Purge %n topic(s)</source>
    <translation><numerusform>Purge %n topic</numerusform><numerusform>Purge %n topics</numerusform></translation></message>
  <message numerus="yes"><source>at least %n group(s)</source>
    <translation><numerusform>at least %n group</numerusform><numerusform>at least %n groups</numerusform></translation></message>
</context>
<context>
  <name>ValueWriter</name>
  <message numerus="yes"><source>%n byte(s) as base64</source>
    <translation><numerusform>%n byte as base64</numerusform><numerusform>%n bytes as base64</numerusform></translation></message>
</context>
<context>
  <name>Watch</name>
  <message numerus="yes"><source>%1 There are %Ln more problem(s).</source>
    <translation><numerusform>%1 There is %Ln more problem.</numerusform><numerusform>%1 There are %Ln more problems.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln alert(s)</source>
    <translation><numerusform>%Ln alert</numerusform><numerusform>%Ln alerts</numerusform></translation></message>
  <message numerus="yes"><source>%Ln consumer group(s)</source>
    <translation><numerusform>%Ln consumer group</numerusform><numerusform>%Ln consumer groups</numerusform></translation></message>
  <message numerus="yes"><source>%Ln problem(s) are muted: %1.</source>
    <translation><numerusform>%Ln problem is muted: %1.</numerusform><numerusform>%Ln problems are muted: %1.</numerusform></translation></message>
  <message numerus="yes"><source>%Ln problem(s) look fine now: %1.</source>
    <translation><numerusform>%Ln problem looks fine now: %1.</numerusform><numerusform>%Ln problems look fine now: %1.</numerusform></translation></message>
</context>
<context>
  <name>app::desktop::InterruptedReplays</name>
  <message numerus="yes"><source>%1 message(s) arrived as of %2.</source>
    <translation><numerusform>%1 message arrived as of %2.</numerusform><numerusform>%1 messages arrived as of %2.</numerusform></translation></message>
  <message numerus="yes"><source>%n task(s) that send messages were interrupted.</source>
    <translation><numerusform>%n task that sends messages was interrupted.</numerusform><numerusform>%n tasks that send messages were interrupted.</numerusform></translation></message>
  <message numerus="yes"><source>A copy of several topics was interrupted after %1 message(s).</source>
    <translation><numerusform>A copy of several topics was interrupted after %1 message.</numerusform><numerusform>A copy of several topics was interrupted after %1 messages.</numerusform></translation></message>
  <message numerus="yes"><source>Copy %n topic(s) on %1 to %2</source>
    <translation><numerusform>Copy %n topic on %1 to %2</numerusform><numerusform>Copy %n topics on %1 to %2</numerusform></translation></message>
  <message numerus="yes"><source>Sending from %1 to %2 was interrupted after %3 message(s).</source>
    <translation><numerusform>Sending from %1 to %2 was interrupted after %3 message.</numerusform><numerusform>Sending from %1 to %2 was interrupted after %3 messages.</numerusform></translation></message>
</context>
<context>
  <name>models::access::UserTableModel</name>
  <message numerus="yes"><source>%n ACL(s)</source>
    <translation><numerusform>%n ACL</numerusform><numerusform>%n ACLs</numerusform></translation></message>
</context>
<context>
  <name>models::topics::TopicTableModel</name>
  <message numerus="yes"><source>%Ln group(s)</source>
    <translation><numerusform>%Ln group</numerusform><numerusform>%Ln groups</numerusform></translation></message>
</context>
<context>
  <name>ui::access::AccessPage</name>
  <message numerus="yes"><source>%Ln ACL(s)</source>
    <translation><numerusform>%Ln ACL</numerusform><numerusform>%Ln ACLs</numerusform></translation></message>
  <message numerus="yes"><source>%Ln ACL(s) matching nothing</source>
    <translation><numerusform>%Ln ACL matching nothing</numerusform><numerusform>%Ln ACLs matching nothing</numerusform></translation></message>
</context>
<context>
  <name>ui::access::GrantDialog</name>
  <message numerus="yes"><source>%n ACL(s) will be added</source>
    <translation><numerusform>%n ACL will be added</numerusform><numerusform>%n ACLs will be added</numerusform></translation></message>
</context>
<context>
  <name>ui::access::RuleDialog</name>
  <message numerus="yes"><source>and %n more</source>
    <translation><numerusform>and %n more</numerusform><numerusform>and %n more</numerusform></translation></message>
</context>
<context>
  <name>ui::access::UsersPage</name>
  <message numerus="yes"><source>%Ln SCRAM user(s)</source>
    <translation><numerusform>%Ln SCRAM user</numerusform><numerusform>%Ln SCRAM users</numerusform></translation></message>
  <message numerus="yes"><source>%Ln user(s) at %1</source>
    <translation><numerusform>%Ln user at %1</numerusform><numerusform>%Ln users at %1</numerusform></translation></message>
</context>
<context>
  <name>ui::alerts::AlertsPage</name>
  <message numerus="yes"><source>%n rule(s)</source>
    <translation><numerusform>%n rule</numerusform><numerusform>%n rules</numerusform></translation></message>
</context>
<context>
  <name>ui::alerts::MuteDialog</name>
  <message numerus="yes"><source>%n selected rule(s)</source>
    <translation><numerusform>%n selected rule</numerusform><numerusform>%n selected rules</numerusform></translation></message>
</context>
<context>
  <name>ui::audit::AuditPage</name>
  <message numerus="yes"><source>Exported %n change(s) to %1</source>
    <translation><numerusform>Exported %n change to %1</numerusform><numerusform>Exported %n changes to %1</numerusform></translation></message>
</context>
<context>
  <name>ui::audit::EntryView</name>
  <message numerus="yes"><source>and %n more</source>
    <translation><numerusform>and %n more</numerusform><numerusform>and %n more</numerusform></translation></message>
</context>
<context>
  <name>ui::audit::Wording</name>
  <message numerus="yes"><source>Resent %1 dead letter(s) to %2</source>
    <translation><numerusform>Resent %1 dead letter to %2</numerusform><numerusform>Resent %1 dead letters to %2</numerusform></translation></message>
  <message numerus="yes"><source>Sent %1 message(s) to %2</source>
    <translation><numerusform>Sent %1 message to %2</numerusform><numerusform>Sent %1 messages to %2</numerusform></translation></message>
</context>
<context>
  <name>ui::backups::RestorePanel</name>
  <message numerus="yes"><source>%1 message(s), %2.</source>
    <translation><numerusform>%1 message, %2.</numerusform><numerusform>%1 messages, %2.</numerusform></translation></message>
  <message numerus="yes"><source>Restore %Ln topic(s)</source>
    <translation><numerusform>Restore %Ln topic</numerusform><numerusform>Restore %Ln topics</numerusform></translation></message>
  <message numerus="yes"><source>Up to %1 message(s), %2.</source>
    <translation><numerusform>Up to %1 message, %2.</numerusform><numerusform>Up to %1 messages, %2.</numerusform></translation></message>
</context>
<context>
  <name>ui::changes::MoveForm</name>
  <message numerus="yes"><source>For %Ln topic(s).</source>
    <translation><numerusform>For %Ln topic.</numerusform><numerusform>For %Ln topics.</numerusform></translation></message>
</context>
<context>
  <name>ui::compose::ContentForm</name>
  <message numerus="yes"><source>and %n more</source>
    <translation><numerusform>and %n more</numerusform><numerusform>and %n more</numerusform></translation></message>
</context>
<context>
  <name>ui::connect::ConnectorEditor</name>
  <message numerus="yes"><source>%n error(s)</source>
    <translation><numerusform>%n error</numerusform><numerusform>%n errors</numerusform></translation></message>
  <message numerus="yes"><source>%n unknown setting(s)</source>
    <translation><numerusform>%n unknown setting</numerusform><numerusform>%n unknown settings</numerusform></translation></message>
</context>
<context>
  <name>ui::connect::ConnectorsPage</name>
  <message numerus="yes"><source>%1 of %n connector(s)</source>
    <translation><numerusform>%1 of %n connector</numerusform><numerusform>%1 of %n connectors</numerusform></translation></message>
  <message numerus="yes"><source>%n connector(s)</source>
    <translation><numerusform>%n connector</numerusform><numerusform>%n connectors</numerusform></translation></message>
</context>
<context>
  <name>ui::connect::DetailsPanel</name>
  <message numerus="yes"><source>%n connector(s) selected</source>
    <translation><numerusform>%n connector selected</numerusform><numerusform>%n connectors selected</numerusform></translation></message>
</context>
<context>
  <name>ui::connect::StatusView</name>
  <message numerus="yes"><source>The sink has not committed %n message(s) before this one. A skip would pass over them too, and they may not have been delivered.</source>
    <translation><numerusform>The sink has not committed %n message before this one. A skip would pass over it too, and it may not have been delivered.</numerusform><numerusform>The sink has not committed %n messages before this one. A skip would pass over them too, and they may not have been delivered.</numerusform></translation></message>
</context>
<context>
  <name>ui::connections::FindClustersDialog</name>
  <message numerus="yes"><source>%n more could not be read.</source>
    <translation><numerusform>%n more could not be read.</numerusform><numerusform>%n more could not be read.</numerusform></translation></message>
</context>
<context>
  <name>ui::connections::TestPanel</name>
  <message numerus="yes"><source>Connected: %n broker(s).</source>
    <translation><numerusform>Connected: %n broker.</numerusform><numerusform>Connected: %n brokers.</numerusform></translation></message>
</context>
<context>
  <name>ui::deadletters::LetterDetails</name>
  <message numerus="yes"><source>%n attempt(s)</source>
    <translation><numerusform>%n attempt</numerusform><numerusform>%n attempts</numerusform></translation></message>
</context>
<context>
  <name>ui::flow::FlowPage</name>
  <message numerus="yes"><source>%n more problem(s)</source>
    <translation><numerusform>%n more problem</numerusform><numerusform>%n more problems</numerusform></translation></message>
  <message numerus="yes"><source>There are %n more note(s).</source>
    <translation><numerusform>There is %n more note.</numerusform><numerusform>There are %n more notes.</numerusform></translation></message>
</context>
<context>
  <name>ui::flow::MapView</name>
  <message numerus="yes"><source>%n node(s). The arrow keys select one, and Enter opens it.</source>
    <translation><numerusform>%n node. The arrow keys select one, and Enter opens it.</numerusform><numerusform>%n nodes. The arrow keys select one, and Enter opens it.</numerusform></translation></message>
</context>
<context>
  <name>ui::groups::GroupView</name>
  <message numerus="yes"><source>%Ln member(s)</source>
    <translation><numerusform>%Ln member</numerusform><numerusform>%Ln members</numerusform></translation></message>
</context>
<context>
  <name>ui::groups::GroupsPage</name>
  <message numerus="yes"><source>%1 message(s) behind in all groups</source>
    <translation><numerusform>%1 message behind in all groups</numerusform><numerusform>%1 messages behind in all groups</numerusform></translation></message>
  <message numerus="yes"><source>Delete %n group(s)</source>
    <translation><numerusform>Delete %n group</numerusform><numerusform>Delete %n groups</numerusform></translation></message>
  <message numerus="yes"><source>Now %1 message(s) behind.</source>
    <translation><numerusform>Now %1 message behind.</numerusform><numerusform>Now %1 messages behind.</numerusform></translation></message>
</context>
<context>
  <name>ui::groups::ResetDialog</name>
  <message numerus="yes"><source>%1 message(s) ahead in each partition.</source>
    <translation><numerusform>%1 message ahead in each partition.</numerusform><numerusform>%1 messages ahead in each partition.</numerusform></translation></message>
  <message numerus="yes"><source>%1 message(s) back in each partition.</source>
    <translation><numerusform>%1 message back in each partition.</numerusform><numerusform>%1 messages back in each partition.</numerusform></translation></message>
  <message numerus="yes"><source>%n selected partition(s): %1</source>
    <translation><numerusform>%n selected partition: %1</numerusform><numerusform>%n selected partitions: %1</numerusform></translation></message>
  <message numerus="yes"><source>This group has %n active member(s): %1. Stop them first: Kafka accepts new offsets only for an inactive group.</source>
    <translation><numerusform>This group has %n active member: %1. Stop them first: Kafka accepts new offsets only for an inactive group.</numerusform><numerusform>This group has %n active members: %1. Stop them first: Kafka accepts new offsets only for an inactive group.</numerusform></translation></message>
  <message numerus="yes"><source>and %n more</source>
    <translation><numerusform>and %n more</numerusform><numerusform>and %n more</numerusform></translation></message>
</context>
<context>
  <name>ui::lab::ExperimentsPage</name>
  <message numerus="yes"><source>%1, %Ln partition(s) without a leader</source>
    <translation><numerusform>%1, %Ln partition without a leader</numerusform><numerusform>%1, %Ln partitions without a leader</numerusform></translation></message>
  <message numerus="yes"><source>%n fault(s)</source>
    <translation><numerusform>%n fault</numerusform><numerusform>%n faults</numerusform></translation></message>
</context>
<context>
  <name>ui::lab::MapLayout</name>
  <message numerus="yes"><source>%n client(s)</source>
    <translation><numerusform>%n client</numerusform><numerusform>%n clients</numerusform></translation></message>
  <message numerus="yes"><source>Leads %Ln partition(s)</source>
    <translation><numerusform>Leads %Ln partition</numerusform><numerusform>Leads %Ln partitions</numerusform></translation></message>
</context>
<context>
  <name>ui::lab::MetadataLogPage</name>
  <message numerus="yes"><source>%1 and %Ln more</source>
    <translation><numerusform>%1 and %Ln more</numerusform><numerusform>%1 and %Ln more</numerusform></translation></message>
</context>
<context>
  <name>ui::lab::ScriptsPage</name>
  <message numerus="yes"><source>%Ln fault(s) fired so far.</source>
    <translation><numerusform>%Ln fault fired so far.</numerusform><numerusform>%Ln faults fired so far.</numerusform></translation></message>
</context>
<context>
  <name>ui::lab::TrafficPage</name>
  <message numerus="yes"><source>%Ln request(s) captured</source>
    <translation><numerusform>%Ln request captured</numerusform><numerusform>%Ln requests captured</numerusform></translation></message>
</context>
<context>
  <name>ui::lab::Wording</name>
  <message numerus="yes"><source>%Ln observation(s) dropped.</source>
    <translation><numerusform>%Ln observation dropped.</numerusform><numerusform>%Ln observations dropped.</numerusform></translation></message>
  <message numerus="yes"><source>%n error(s)</source>
    <translation><numerusform>%n error</numerusform><numerusform>%n errors</numerusform></translation></message>
  <message numerus="yes"><source>%n rule(s) passed</source>
    <translation><numerusform>%n rule passed</numerusform><numerusform>%n rules passed</numerusform></translation></message>
  <message numerus="yes"><source>%n warning(s)</source>
    <translation><numerusform>%n warning</numerusform><numerusform>%n warnings</numerusform></translation></message>
</context>
<context>
  <name>ui::localcluster::CloseDialog</name>
  <message numerus="yes"><source>%1 and %n more program(s)</source>
    <translation><numerusform>%1 and %n more program</numerusform><numerusform>%1 and %n more programs</numerusform></translation></message>
</context>
<context>
  <name>ui::maintenance::BrokersPage</name>
  <message numerus="yes"><source>%Ln leader(s) not preferred</source>
    <translation><numerusform>%Ln leader not preferred</numerusform><numerusform>%Ln leaders not preferred</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) moving</source>
    <translation><numerusform>%Ln partition moving</numerusform><numerusform>%Ln partitions moving</numerusform></translation></message>
</context>
<context>
  <name>ui::manual::ContentsList</name>
  <message numerus="yes"><source>%Ln section(s) found</source>
    <translation><numerusform>%Ln section found</numerusform><numerusform>%Ln sections found</numerusform></translation></message>
</context>
<context>
  <name>ui::messages::FieldTools</name>
  <message numerus="yes"><source>%n line(s), %1</source>
    <translation><numerusform>%n line, %1</numerusform><numerusform>%n lines, %1</numerusform></translation></message>
</context>
<context>
  <name>ui::messages::FieldTree</name>
  <message numerus="yes"><source>%Ln field(s)</source>
    <translation><numerusform>%Ln field</numerusform><numerusform>%Ln fields</numerusform></translation></message>
  <message numerus="yes"><source>%Ln item(s)</source>
    <translation><numerusform>%Ln item</numerusform><numerusform>%Ln items</numerusform></translation></message>
</context>
<context>
  <name>ui::messages::MessageMasking</name>
  <message numerus="yes"><source>%n field(s) masked</source>
    <translation><numerusform>%n field masked</numerusform><numerusform>%n fields masked</numerusform></translation></message>
</context>
<context>
  <name>ui::messages::MessageSearch</name>
  <message numerus="yes"><source>%1 message(s)</source>
    <translation><numerusform>%1 message</numerusform><numerusform>%1 messages</numerusform></translation></message>
  <message numerus="yes"><source>%Ln listed result(s); the topic may have more</source>
    <translation><numerusform>%Ln listed result; the topic may have more</numerusform><numerusform>%Ln listed results; the topic may have more</numerusform></translation></message>
  <message numerus="yes"><source>%Ln result(s) of an unfinished search</source>
    <translation><numerusform>%Ln result of an unfinished search</numerusform><numerusform>%Ln results of an unfinished search</numerusform></translation></message>
  <message numerus="yes"><source>%Ln search result(s)</source>
    <translation><numerusform>%Ln search result</numerusform><numerusform>%Ln search results</numerusform></translation></message>
</context>
<context>
  <name>ui::messages::MessagesPage</name>
  <message numerus="yes"><source>%1 message(s)</source>
    <translation><numerusform>%1 message</numerusform><numerusform>%1 messages</numerusform></translation></message>
  <message numerus="yes"><source>%Ln loaded message(s)</source>
    <translation><numerusform>%Ln loaded message</numerusform><numerusform>%Ln loaded messages</numerusform></translation></message>
  <message numerus="yes"><source>%Ln selected message(s)</source>
    <translation><numerusform>%Ln selected message</numerusform><numerusform>%Ln selected messages</numerusform></translation></message>
</context>
<context>
  <name>ui::messages::ValuePane</name>
  <message numerus="yes"><source>Copied %1 character(s)</source>
    <translation><numerusform>Copied %1 character</numerusform><numerusform>Copied %1 characters</numerusform></translation></message>
</context>
<context>
  <name>ui::metrics::MeasureCard</name>
  <message numerus="yes"><source>the %n highest</source>
    <translation><numerusform>the %n highest</numerusform><numerusform>the %n highest</numerusform></translation></message>
  <message numerus="yes"><source>the %n lowest</source>
    <translation><numerusform>the %n lowest</numerusform><numerusform>the %n lowest</numerusform></translation></message>
</context>
<context>
  <name>ui::mirrors::MirrorsPage</name>
  <message numerus="yes"><source>%n missing on the target</source>
    <translation><numerusform>%n missing on the target</numerusform><numerusform>%n missing on the target</numerusform></translation></message>
</context>
<context>
  <name>ui::overview::ChartCard</name>
  <message numerus="yes"><source>%Ln left out</source>
    <translation><numerusform>%Ln left out</numerusform><numerusform>%Ln left out</numerusform></translation></message>
  <message numerus="yes"><source>%Ln more</source>
    <translation><numerusform>%Ln more</numerusform><numerusform>%Ln more</numerusform></translation></message>
  <message numerus="yes"><source>Sum of %Ln other(s)</source>
    <translation><numerusform>Sum of %Ln other</numerusform><numerusform>Sum of %Ln others</numerusform></translation></message>
  <message numerus="yes"><source>Worst of %Ln other(s)</source>
    <translation><numerusform>Worst of %Ln other</numerusform><numerusform>Worst of %Ln others</numerusform></translation></message>
</context>
<context>
  <name>ui::overview::FirstSteps</name>
  <message numerus="yes"><source>%Ln topic(s) are ready</source>
    <translation><numerusform>%Ln topic is ready</numerusform><numerusform>%Ln topics are ready</numerusform></translation></message>
</context>
<context>
  <name>ui::overview::OverviewPage</name>
  <message numerus="yes"><source>%Ln leader(s) not preferred</source>
    <translation><numerusform>%Ln leader not preferred</numerusform><numerusform>%Ln leaders not preferred</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) moving</source>
    <translation><numerusform>%Ln partition moving</numerusform><numerusform>%Ln partitions moving</numerusform></translation></message>
  <message numerus="yes"><source>%n broker(s)</source>
    <translation><numerusform>%n broker</numerusform><numerusform>%n brokers</numerusform></translation></message>
</context>
<context>
  <name>ui::query::LimitEditor</name>
  <message numerus="yes"><source>For example 0-2, 5. The topic has %n partition(s).</source>
    <translation><numerusform>For example 0-2, 5. The topic has %n partition.</numerusform><numerusform>For example 0-2, 5. The topic has %n partitions.</numerusform></translation></message>
</context>
<context>
  <name>ui::query::QueryBar</name>
  <message numerus="yes"><source>%n more topic(s)</source>
    <translation><numerusform>%n more topic</numerusform><numerusform>%n more topics</numerusform></translation></message>
</context>
<context>
  <name>ui::replay::MaskingSection</name>
  <message numerus="yes"><source>%n more field(s) may be personal.</source>
    <translation><numerusform>%n more field may be personal.</numerusform><numerusform>%n more fields may be personal.</numerusform></translation></message>
</context>
<context>
  <name>ui::schemas::ChangesView</name>
  <message numerus="yes"><source>This change may break %n consumer group(s).</source>
    <translation><numerusform>This change may break %n consumer group.</numerusform><numerusform>This change may break %n consumer groups.</numerusform></translation></message>
</context>
<context>
  <name>ui::schemas::SchemasPage</name>
  <message numerus="yes"><source>%n subject(s)</source>
    <translation><numerusform>%n subject</numerusform><numerusform>%n subjects</numerusform></translation></message>
</context>
<context>
  <name>ui::schemas::UsedByCard</name>
  <message numerus="yes"><source>in its latest %Ln message(s)</source>
    <translation><numerusform>in its latest message</numerusform><numerusform>in its latest %Ln messages</numerusform></translation></message>
</context>
<context>
  <name>ui::sending::EditsPanel</name>
  <message numerus="yes"><source>%n message(s) cannot be changed like this.</source>
    <translation><numerusform>%n message cannot be changed like this.</numerusform><numerusform>%n messages cannot be changed like this.</numerusform></translation></message>
  <message numerus="yes"><source>Preview of %n message(s).</source>
    <translation><numerusform>Preview of %n message.</numerusform><numerusform>Preview of %n messages.</numerusform></translation></message>
  <message numerus="yes"><source>Preview of the first %n message(s).</source>
    <translation><numerusform>Preview of the first %n message.</numerusform><numerusform>Preview of the first %n messages.</numerusform></translation></message>
</context>
<context>
  <name>ui::settings::SettingsPage</name>
  <message numerus="yes"><source>%n unapplied change(s)</source>
    <translation><numerusform>%n unapplied change</numerusform><numerusform>%n unapplied changes</numerusform></translation></message>
</context>
<context>
  <name>ui::shell::MainWindow</name>
  <message numerus="yes"><source>Quit with %n running task(s)?</source>
    <translation><numerusform>Quit with %n running task?</numerusform><numerusform>Quit with %n running tasks?</numerusform></translation></message>
</context>
<context>
  <name>ui::shell::Sidebar</name>
  <message numerus="yes"><source>%1; %Ln problem(s) in other clusters</source>
    <translation><numerusform>%1; %Ln problem in other clusters</numerusform><numerusform>%1; %Ln problems in other clusters</numerusform></translation></message>
  <message numerus="yes"><source>%Ln problem(s)</source>
    <translation><numerusform>%Ln problem</numerusform><numerusform>%Ln problems</numerusform></translation></message>
</context>
<context>
  <name>ui::shell::StatusBar</name>
  <message numerus="yes"><source>%n task(s)</source>
    <translation><numerusform>%n task</numerusform><numerusform>%n tasks</numerusform></translation></message>
  <message numerus="yes"><source>%n unfinished task(s)</source>
    <translation><numerusform>%n unfinished task</numerusform><numerusform>%n unfinished tasks</numerusform></translation></message>
</context>
<context>
  <name>ui::shell::TabStrip</name>
  <message numerus="yes"><source>%n tab(s)</source>
    <translation><numerusform>%n tab</numerusform><numerusform>%n tabs</numerusform></translation></message>
</context>
<context>
  <name>ui::sql::RowsCard</name>
  <message numerus="yes"><source>%Ln message(s) of a query</source>
    <translation><numerusform>%Ln message of a query</numerusform><numerusform>%Ln messages of a query</numerusform></translation></message>
  <message numerus="yes"><source>%Ln message(s) of an incomplete query</source>
    <translation><numerusform>%Ln message of an incomplete query</numerusform><numerusform>%Ln messages of an incomplete query</numerusform></translation></message>
  <message numerus="yes"><source>%Ln row(s)</source>
    <translation><numerusform>%Ln row</numerusform><numerusform>%Ln rows</numerusform></translation></message>
  <message numerus="yes"><source>%Ln row(s) selected</source>
    <translation><numerusform>%Ln row selected</numerusform><numerusform>%Ln rows selected</numerusform></translation></message>
  <message numerus="yes"><source>%Ln row(s) with %1</source>
    <translation><numerusform>%Ln row with %1</numerusform><numerusform>%Ln rows with %1</numerusform></translation></message>
  <message numerus="yes"><source>%Ln selected message(s)</source>
    <translation><numerusform>%Ln selected message</numerusform><numerusform>%Ln selected messages</numerusform></translation></message>
</context>
<context>
  <name>ui::state::CompareView</name>
  <message numerus="yes"><source>The file cannot be applied until %n difference(s) are resolved.</source>
    <translation><numerusform>The file cannot be applied until %n difference is resolved.</numerusform><numerusform>The file cannot be applied until %n differences are resolved.</numerusform></translation></message>
</context>
<context>
  <name>ui::state::ExportView</name>
  <message numerus="yes"><source>The comments at the top have %n note(s) on what is left out or needs your attention.</source>
    <translation><numerusform>The comments at the top have %n note on what is left out or needs your attention.</numerusform><numerusform>The comments at the top have %n notes on what is left out or needs your attention.</numerusform></translation></message>
</context>
<context>
  <name>ui::state::Wording</name>
  <message numerus="yes"><source>%1 and %Ln more</source>
    <translation><numerusform>%1 and %Ln more</numerusform><numerusform>%1 and %Ln more</numerusform></translation></message>
  <message numerus="yes"><source>%1 differs from %2 in %Ln place(s)</source>
    <translation><numerusform>%1 differs from %2 in %Ln place</numerusform><numerusform>%1 differs from %2 in %Ln places</numerusform></translation></message>
  <message numerus="yes"><source>%1 differs from %2 in at least %Ln place(s)</source>
    <translation><numerusform>%1 differs from %2 in at least %Ln place</numerusform><numerusform>%1 differs from %2 in at least %Ln places</numerusform></translation></message>
  <message numerus="yes"><source>%Ln ACL(s)</source>
    <translation><numerusform>%Ln ACL</numerusform><numerusform>%Ln ACLs</numerusform></translation></message>
  <message numerus="yes"><source>%Ln broker setting(s)</source>
    <translation><numerusform>%Ln broker setting</numerusform><numerusform>%Ln broker settings</numerusform></translation></message>
  <message numerus="yes"><source>%Ln connector(s)</source>
    <translation><numerusform>%Ln connector</numerusform><numerusform>%Ln connectors</numerusform></translation></message>
  <message numerus="yes"><source>%Ln difference(s)</source>
    <translation><numerusform>%Ln difference</numerusform><numerusform>%Ln differences</numerusform></translation></message>
  <message numerus="yes"><source>%Ln quota(s)</source>
    <translation><numerusform>%Ln quota</numerusform><numerusform>%Ln quotas</numerusform></translation></message>
  <message numerus="yes"><source>%Ln subject(s)</source>
    <translation><numerusform>%Ln subject</numerusform><numerusform>%Ln subjects</numerusform></translation></message>
  <message numerus="yes"><source>%Ln topic(s)</source>
    <translation><numerusform>%Ln topic</numerusform><numerusform>%Ln topics</numerusform></translation></message>
</context>
<context>
  <name>ui::topics::CleanupEffect</name>
  <message numerus="yes"><source>%Ln message(s) read for the preview at %1</source>
    <translation><numerusform>%Ln message read for the preview at %1</numerusform><numerusform>%Ln messages read for the preview at %1</numerusform></translation></message>
</context>
<context>
  <name>ui::topics::CreateTopicDialog</name>
  <message numerus="yes"><source>%1 has %n partition(s). The count can only be increased.</source>
    <translation><numerusform>%1 has %n partition. The count can only be increased.</numerusform><numerusform>%1 has %n partitions. The count can only be increased.</numerusform></translation></message>
</context>
<context>
  <name>ui::topics::KeyExample</name>
  <message numerus="yes"><source>%Ln value(s) in partition %1</source>
    <translation><numerusform>%Ln value in partition %1</numerusform><numerusform>%Ln values in partition %1</numerusform></translation></message>
</context>
<context>
  <name>ui::topics::PartitionsPage</name>
  <message numerus="yes"><source>%1 message(s)</source>
    <translation><numerusform>%1 message</numerusform><numerusform>%1 messages</numerusform></translation></message>
</context>
<context>
  <name>ui::topics::TopicActions</name>
  <message numerus="yes"><source>Delete %n topic(s)</source>
    <translation><numerusform>Delete %n topic</numerusform><numerusform>Delete %n topics</numerusform></translation></message>
</context>
<context>
  <name>ui::topics::TopicSettingsPage</name>
  <message numerus="yes"><source>%n unapplied change(s)</source>
    <translation><numerusform>%n unapplied change</numerusform><numerusform>%n unapplied changes</numerusform></translation></message>
  <message numerus="yes"><source>Review %n change(s)…</source>
    <translation><numerusform>Review %n change…</numerusform><numerusform>Review %n changes…</numerusform></translation></message>
</context>
<context>
  <name>ui::topics::TopicsPage</name>
  <message numerus="yes"><source>%1 message(s)</source>
    <translation><numerusform>%1 message</numerusform><numerusform>%1 messages</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s)</source>
    <translation><numerusform>%Ln partition</numerusform><numerusform>%Ln partitions</numerusform></translation></message>
  <message numerus="yes"><source>%Ln partition(s) moving</source>
    <translation><numerusform>%Ln partition moving</numerusform><numerusform>%Ln partitions moving</numerusform></translation></message>
  <message numerus="yes"><source>%Ln pinned</source>
    <translation><numerusform>%Ln pinned</numerusform><numerusform>%Ln pinned</numerusform></translation></message>
  <message numerus="yes"><source>%Ln topic(s) not visible</source>
    <translation><numerusform>%Ln topic not visible</numerusform><numerusform>%Ln topics not visible</numerusform></translation></message>
</context>
<context>
  <name>ui::trace::ListSending</name>
  <message numerus="yes"><source>%1 dead letter(s), and %2</source>
    <translation><numerusform>%1 dead letter, and %2</numerusform><numerusform>%1 dead letters, and %2</numerusform></translation></message>
  <message numerus="yes"><source>%1 message(s) of %2…</source>
    <translation><numerusform>%1 message of %2…</numerusform><numerusform>%1 messages of %2…</numerusform></translation></message>
  <message numerus="yes"><source>%1 traced message(s)</source>
    <translation><numerusform>%1 traced message</numerusform><numerusform>%1 traced messages</numerusform></translation></message>
  <message numerus="yes"><source>A plan for %1 message(s) of %2 follows.</source>
    <translation><numerusform>A plan for %1 message of %2 follows.</numerusform><numerusform>A plan for %1 messages of %2 follows.</numerusform></translation></message>
</context>
<context>
  <name>ui::trace::TracePage</name>
  <message numerus="yes"><source>%1 ID(s)</source>
    <translation><numerusform>%1 ID</numerusform><numerusform>%1 IDs</numerusform></translation></message>
  <message numerus="yes"><source>%1 ID(s) got new messages meanwhile, and will not be sent.</source>
    <translation><numerusform>%1 ID got new messages meanwhile, and will not be sent.</numerusform><numerusform>%1 IDs got new messages meanwhile, and will not be sent.</numerusform></translation></message>
  <message numerus="yes"><source>Searched %1 topic(s) at %2</source>
    <translation><numerusform>Searched %1 topic at %2</numerusform><numerusform>Searched %1 topics at %2</numerusform></translation></message>
</context>
<context>
  <name>ui::widgets::PlanBody</name>
  <message numerus="yes"><source>The list continues under Details with %n more line(s).</source>
    <translation><numerusform>The list continues under Details with %n more line.</numerusform><numerusform>The list continues under Details with %n more lines.</numerusform></translation></message>
  <message numerus="yes"><source>and %n more</source>
    <translation><numerusform>and %n more</numerusform><numerusform>and %n more</numerusform></translation></message>
</context>
<context>
  <name>ui::widgets::StateView</name>
  <message numerus="yes"><source>%n second(s)</source>
    <translation><numerusform>%n second</numerusform><numerusform>%n seconds</numerusform></translation></message>
</context>
<context>
  <name>ui::widgets::TableView</name>
  <message numerus="yes"><source>Exported %Ln row(s) to %1.</source>
    <translation><numerusform>Exported %Ln row to %1.</numerusform><numerusform>Exported %Ln rows to %1.</numerusform></translation></message>
</context>
<context>
  <name>widgets::PlanBody</name>
  <message numerus="yes"><source>Keep a copy for %n day(s)</source>
    <translation><numerusform>Keep a copy for %n day</numerusform><numerusform>Keep a copy for %n days</numerusform></translation></message>
</context>
</TS>
