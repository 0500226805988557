// A BullMQ producer and worker. Each job records its number in a file.
const dns = require('dns');
const fs = require('fs');
const { Queue, Worker } = require('bullmq');

// The cluster's DNS isn't available here. The certificate is still verified for the Secret's host name.
const lookup = dns.lookup;
dns.lookup = (host, ...more) => lookup(process.env.ADDRESS, ...more);

const recipe = fs.readFileSync(`${process.env.BINDING}/recipe.js`, 'utf8');
const connection = new Function('require', `${recipe}\nreturn connection;`)(require);
const record = (state, number) => fs.appendFileSync(`${process.env.BINDING}/${state}-bullmq`, `${number}\n`);
const log = (error) => console.log(error.message);

const queue = new Queue('mail', { connection }).on('error', log);
new Worker('mail', async (job) => record('done', job.data.number), { connection }).on('error', log);

(async () => {
  for (let number = 0; ; number++) {
    await queue.add('job', { number }, { removeOnComplete: true });
    record('sent', number);
    await new Promise((resolve) => setTimeout(resolve, 250));
  }
})();
