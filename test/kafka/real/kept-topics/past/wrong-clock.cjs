// With `node --require`: the wall clock of this process is ahead by the milliseconds in WRONG_CLOCK_MS.
const { now } = Date;
Date.now = () => now() + Number(process.env.WRONG_CLOCK_MS);
