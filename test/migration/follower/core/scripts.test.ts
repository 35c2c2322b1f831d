import { goldenScripts } from '../../../fixtures/golden-scripts.ts';
import { Script } from './script.ts';

goldenScripts(new URL('scripts/', import.meta.url), () => {
  const script = new Script();
  return (command) => script.run(command);
});
