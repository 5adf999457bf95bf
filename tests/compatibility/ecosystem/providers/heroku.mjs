// Runs one command of Heroku's Kafka plugin: node heroku.mjs PLUGIN_FOLDER topics/create ARGUMENTS...
const [folder, name, ...words] = process.argv.slice(2);
const { default: command } = await import(`${folder}/dist/commands/kafka/${name}.js`);
await command.run(words, folder);
