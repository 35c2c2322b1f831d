// First, so that no view takes the token in the address for a filter.
import './live/token.ts';
import { render } from 'preact';
import { startRouting } from './address.ts';
import { startListening } from './live/ticks.ts';
import { startKeys } from './look/keys.ts';
import { Frame } from './pages/frame.tsx';
import './style/index.css';

startRouting();
startKeys();
startListening();
render(<Frame />, document.body);
